/** Detects the text formats of graphs. Their readers are loaded only when one is opened. */
import { plainName } from './attributes.ts';

/** The line that begins a diagram of Mermaid, with the diagram's type. */
export const MERMAID_START =
  /^[ \t]*(?:(graph|flowchart)(?:-elk)?(?:[ \t]+(?:TB|TD|BT|LR|RL)[ \t]*(?:;|%%.*|$)|[ \t]*$(?!\s*[[{]))|(\w+Diagram(?:-v2)?|\w+-beta|gantt|mindmap|gitGraph|C4[A-Z]\w+)[ \t]*$)/m;

const DOT_COMMENT = /\/\*[^]*?\*\/|^[ \t]*(?:\/\/|#).*/gm;
const DOT_START = /^\s*(strict\s+)?(di)?graph\b\s*("[^"]*"|[^\s[{=]+)?\s*(\/\/.*\s*)?\{/i;

/** How tables name the two ends of an edge (plain names). */
const END_NAMES = [
  /^(source|src|from|start|origin|tail)(node|id|name|host|router|device)?$|^(node|host|router|device|site|end|id)?[a1]$|^u$|^(起点|起始点?|起始节点|始点|源点?|源节点|出发地|从|节点1|顶点1)$/,
  /^(target|dst|dest|destination|to|end|head)(node|id|name|host|router|device)?$|^(node|host|router|device|site|end|id)?[bz2]$|^v$|^(终点|终止点?|终止节点|目标|目标节点|目的地?|目的节点|到|节点2|顶点2)$/,
];

/** @returns the indexes of the source and target columns; null if one is missing */
export function endColumns(fields: readonly string[]): readonly [number, number] | null {
  const names = fields.map((field) => plainName(field.replace(/^#\s*|^:/, '')));
  // `a,b` and `1,2` are edges.
  const isName = (name: string): boolean => !/^[ab12z]$/.test(name);
  const [source = -1, target = -1] = END_NAMES.map((end) => names.findIndex((name) => isName(name) && end.test(name)));
  return source >= 0 && target >= 0 ? [source, target] : null;
}

export function isContainerlab(text: string): boolean {
  return /^topology:/m.test(text) && /^\s+nodes:/m.test(text) && !/^(version|processes):/m.test(text);
}

export const isDot = (start: string): boolean => DOT_START.test(start.replace(DOT_COMMENT, ''));

export const isMermaid = (start: string, text: string): boolean =>
  MERMAID_START.test(start) || /^```mermaid/m.test(text);

/** Comments, and the code that precedes a literal: `int graph[V][V] =`, `graph = np.array(`. */
const BEFORE_VALUE = String.raw`^\s*(?:(?:#|//).*[\r\n]\s*)*(?:[\w ,.:<>[\]]{1,80}=\s*(?:[\w .]{1,30}(?:\(|(?:\[\])+)\s*)?)?`;

/** A list of lists of plain values. The match ends before the first bracket. */
export const NESTED_START = new RegExp(
  String.raw`${BEFORE_VALUE}(?=(?:\[\s*(?:#.*\n\s*)?[[(]|\{\s*(?://.*\n\s*)?\{)\s*[^\s[{\]])`,
);

const KEY = String.raw`(?:"[^"\n]*"|'[^'\n]*'|\w+)`;

/** A dictionary whose first value holds neighbours. */
export const ADJACENCY_START = new RegExp(
  String.raw`${BEFORE_VALUE}\{\s*(?!.?(?:nodes|edges|links|vertices)\b)${KEY}\s*:\s*(?:\{\s*${KEY}\s*:\s*(?:-?\d|\{\s*.weight)|\[\s*[[(]?\s*${KEY}\s*[,\]])(?![^]*["'](?:nodes|edges|links|vertices)["'])`,
);

/** A line that begins as exercises write an edge: `c(p,q)=4`, `<v1,v2,5>`, `E = {(a,b), …}`, `A: B(2)`. */
const TYPED_EDGE =
  /^[ \t]*(?:(?:\p{L}{1,8}(?:\(G\))? ?= ?\{? ?|\p{L}{0,8})[(<⟨〈] ?[\p{L}\p{N}_.'-]{1,40} ?, ?[\p{L}\p{N}_.'-]{1,40} ?(?:, ?[\d.∞-]{1,20} ?)?[)>⟩〉]|[\p{L}\p{N}_.'-]{1,40} ?(?::|->|→) *[[{]?(?:[\p{L}\p{N}_.'-]{1,40} ?[([]|\([\p{L}\p{N}_.'-]{1,40}, ?)[\d.]{1,20}[)\]])/mu;

/** One of the first lines must be such an edge: a log or a program may have one further down. */
export function hasTypedEdges(start: string): boolean {
  const lines = start
    .normalize('NFKC')
    .split(/\r\n?|\n/)
    .filter((line) => !/^\s*(#|\/\/|$)/.test(line));
  return lines.slice(0, 3).some((line) => TYPED_EDGE.test(line));
}

export function hasEndColumns(start: string): boolean {
  return start.split(/\r\n?|\n/, 10).some((line) => endColumns(line.replaceAll('"', '').split(/[,;|\t]/)));
}

const VALUE = /^(-?[\d.]+\w{0,4}|[\d.]+e[+-]\d+|inf|∞|-|\{.*|)$/i;

/** A line as fields, by its separators or else by spaces, and without the arrow between two ends. */
function looseFields(line: string): readonly string[][] {
  const plain = line.replace(
    /-+>|→|\s-+(?=\s+[a-z])|(?<=^[a-z]\w?)-(?=[a-z])|\s:(?=\s)|(?<=(?:->|→) ?\S{1,40}):(?=[\d.]+$)/gi,
    ' ',
  );
  const words = plain.match(/\{.*|"[^"]+"|[^\s,;|"]+/g) ?? [];
  return [words, plain.split(/[,;\t]/)].map((fields) => fields.map((field) => field.replaceAll('"', '').trim()));
}

/** Whether most lines are an edge or a row of a matrix: a name, and values after it or after a second name. */
export function hasRows(start: string): boolean {
  const lines = start
    .normalize('NFKC')
    .split(/\r\n?|\n/)
    .filter((line) => !/^\s*([#%]|\/\/|c(\s+\D+)?$)/.test(line) && /[\s,;|→-]/.test(line.trim()));
  const isValued = (fields: readonly string[]): boolean =>
    /^[ae] \d+ \d+/.test(fields.join(' ')) ||
    (fields.length > 2 &&
      /[\d{]/.test(fields.join('')) &&
      fields.every((field, at) => at === 0 || at % 2 === 1 || VALUE.test(field)));
  const valued = lines.filter((line) => looseFields(line).some(isValued));
  if (2 * valued.length >= Math.max(lines.length, 3)) return true;
  const pairs = lines.map((line) => looseFields(line)[0]!);
  const arePairs = pairs.every((ends) => ends.length === 2 && !/[:=]$/.test(ends[0]!));
  return pairs.length > 1 && arePairs && new Set(pairs.flat()).size < 2 * pairs.length;
}
