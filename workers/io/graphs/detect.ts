/** Tells the networks that people write as text. Their readers are loaded only when one is opened. */
import { plainName } from './attributes.ts';

export type NetworkFormat = 'dot' | 'mermaid' | 'containerlab' | 'edge-list';

/** The line that begins a diagram of Mermaid, with the diagram's type. */
export const MERMAID_START =
  /^[ \t]*(?:(graph|flowchart)(?:-elk)?(?:[ \t]+(?:TB|TD|BT|LR|RL)[ \t]*(?:;|%%.*|$)|[ \t]*$(?!\s*[[{]))|(\w+Diagram(?:-v2)?|\w+-beta|gantt|mindmap|gitGraph|C4[A-Z]\w+)[ \t]*$)/m;

const DOT_COMMENT = /\/\*[^]*?\*\/|^[ \t]*(?:\/\/|#).*/gm;
const DOT_START = /^\s*(strict\s+)?(di)?graph\b\s*("[^"]*"|[^\s[{]+)?\s*(\/\/.*\s*)?\{/i;

/** How tables name the two ends of an edge (plain names). */
const END_NAMES = [
  /^(source|src|from|start|origin|tail)(node|id|name|host|router|device)?$|^(node|host|router|device|site|end|id)?[a1]$|^u$/,
  /^(target|dst|dest|destination|to|end|head)(node|id|name|host|router|device)?$|^(node|host|router|device|site|end|id)?[bz2]$|^v$/,
];

/** @returns the places of the source and the target among the names of columns; null where one is missing */
export function endColumns(fields: readonly string[]): readonly [number, number] | null {
  const names = fields.map((field) => plainName(field.replace(/^#\s*|^:/, '')));
  // `a,b` and `1,2` are edges.
  const isName = (name: string): boolean => !/^[ab12z]$/.test(name);
  const [source = -1, target = -1] = END_NAMES.map((end) => names.findIndex((name) => isName(name) && end.test(name)));
  return source >= 0 && target >= 0 ? [source, target] : null;
}

/** @param start the beginning of `text` */
export function networkFormatOf(fileName: string, start: string, text: string): NetworkFormat | null {
  if (/^\s*(\{\s*"|\[)/.test(start)) return null;
  if (/^topology:/m.test(text) && /^\s+nodes:/m.test(text) && !/^(version|processes):/m.test(text)) {
    return 'containerlab';
  }
  if (DOT_START.test(start.replace(DOT_COMMENT, ''))) return 'dot';
  if (MERMAID_START.test(start) || /^```mermaid/m.test(text)) return 'mermaid';
  if (/\.(dot|gv)$/i.test(fileName)) return 'dot';
  if (/\.(csv|tsv|edges|edgelist|ncol)$/i.test(fileName)) return 'edge-list';
  const hasHeader = start.split(/\r\n?|\n/, 10).some((line) => endColumns(line.replaceAll('"', '').split(/[,;|\t]/)));
  return hasHeader && !/\.(ya?ml|gml)$/i.test(fileName) ? 'edge-list' : null;
}
