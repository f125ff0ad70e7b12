/** Flowcharts of Mermaid (mermaid.js.org/syntax/flowchart.html). Mermaid's own parser needs a browser's document. */
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import { MERMAID_START } from './detect.ts';
import { SHAPES_MAX, splitLines, type Box, type Drawing } from './drawing.ts';
import type { Graph } from './graph.ts';
import type { FoundLink } from './links.ts';
import { Mentions } from './mentions.ts';

const QUOTED = String.raw`"[^"]*"`;
/** The text of a node between the brackets that give its shape. */
const SHAPE = [
  String.raw`[[({>]{1,3}[/\\]?\s*${QUOTED}\s*[/\\]?[\])}]{1,3}`,
  String.raw`[[>][^\]\n]*\]{1,2}`,
  // A text of several lines must not swallow the next node where its bracket is missing.
  String.raw`\[[^[\]]{1,500}\]`,
  String.raw`\([^)\n]*\){1,3}`,
  String.raw`\{[^}\n]*\}{1,2}`,
].join('|');
const ID = String.raw`[\p{L}\p{N}_](?:[\p{L}\p{N}_/]|[-.:](?=[\p{L}\p{N}_]))*`;
const NODE = new RegExp(String.raw`[ \t]*(${ID})(?:[ \t]*(${SHAPE})|@\{((?:${QUOTED}|[^}"])*)\})?(?::::[\w-]+)?`, 'uy');
const AND = /[ \t]*&/y;
/** `-->`, `-.-`, `<==>`, `~~~`, with a text inside (`-- 5 -->`) or after (`-->|5|`). */
const LINK =
  /\s*(?:\w+@)?([<ox]?)(?:(?:--|==|-\.)(?![-=.>])([^\n]{1,500}?))??(-{2,}[>ox]|-{3,}|={2,}[>ox]|={3,}|-?\.+-[>ox]?|~{3,})(?:[ \t]*\|([^|]*)\|)?/y;
const BETWEEN = /(?:[\s;]|%%\{[^]*?\}%%|%%.*)*/y;
const LOOKS =
  /(?:(?:style|classDef|class|linkStyle|click|direction)[ \t][^\n;]*|acc(?:Title|Descr)\s*(?::.*|\{[^}]*\})|\w+@\{\s*(?:animat|curve)[^}]*\})/y;
const NESTING_MAX = 50;
const END = /end(?![\w-])/y;
/** `subgraph id [title]`, or only a title, which is then the id too. */
const SUBGRAPH = /subgraph\b((?:"[^"]*"|[^\n;["])*)(\[(?:"[^"]*"|[^\n"])*\])?[^\n;]*/y;

const MARKUP = /<[^<>]*>|\bfa\w?:fa-[\w-]+|\\n|\*\*|`/g;

const innerText = (text: string): string => /"([^"]*)"/.exec(text)?.[1] ?? text.replace(/^[[({>/\\]+|[\])}/\\]+$/g, '');

const plainText = (text: string): string => innerText(text).replace(MARKUP, ' ').trim();

function linesOf(text: string): readonly string[] {
  const broken = innerText(text).replace(/<br[^<>]*>|\\n/gi, '\n');
  return splitLines(broken.replace(MARKUP, ' ').replace(/[&#]\w+;/g, ' '));
}

/** @param written the brackets with the text, or the data after `@` */
function nameShape(written: string): string {
  if (written.startsWith('[(')) return 'cylinder';
  return /(?:\bshape:\s*"?|\bicon:\s*"?\w+:|\bfa\w?:fa-)([\w-]+)/.exec(written)?.[1] ?? '';
}

type Chain = {
  readonly sources: readonly string[];
  readonly targets: readonly string[];
  readonly edge: Omit<FoundLink, 'source' | 'target'>;
};

class Flowchart {
  readonly mentions = new Mentions();
  /** The nodes of each subgraph, with those of the subgraphs in it. */
  readonly subgraphs = new Map<string, Set<string>>();
  /** The nodes and the subgraphs. */
  readonly boxes = new Map<string, Box>();
  readonly #open: string[] = [];
  /** The subgraph that first mentions a node has it. */
  readonly #placed = new Set<string>();
  /** A link may end at a subgraph that is defined later, so links wait for the end of the text. */
  readonly chains: Chain[] = [];
  readonly #text: string;
  #at: number;
  #line: number;

  constructor(text: string, at: number) {
    this.#text = text;
    this.#at = at;
    this.#line = text.slice(0, at).split('\n').length;
  }

  read(): void {
    while (this.#take(BETWEEN) && this.#at < this.#text.length) {
      const subgraph = this.#take(SUBGRAPH);
      if (subgraph) this.#begin(plainText(subgraph[1]!.replace(/%%.*|:::.*/, '')), subgraph[2]);
      else if (this.#take(END)) this.#open.pop();
      else if (!this.#take(LOOKS)) this.#chain();
    }
  }

  graph(name: string): Graph {
    for (const { sources, targets, edge } of this.chains) {
      const ends = this.#members(targets);
      for (const source of this.#members(sources)) {
        for (const target of ends) this.mentions.link({ ...edge, source, target });
      }
    }
    return this.mentions.graph(name, new Set(this.subgraphs.keys()));
  }

  #describe(id: string, described: Partial<Box>): void {
    this.boxes.set(id, { id, lines: [id], shape: '', ...this.boxes.get(id), ...described });
  }

  #begin(id: string, title: string | undefined): void {
    if (this.#open.length >= NESTING_MAX) throw fileError('mermaid.syntax', { line: this.#line, found: 'subgraph' });
    this.subgraphs.set(id, this.subgraphs.get(id) ?? new Set());
    this.#describe(id, { frame: this.#open.at(-1), ...(title && { lines: linesOf(title) }) });
    this.#placed.add(id);
    this.#open.push(id);
  }

  /** A link to a subgraph reaches each of its nodes. An empty one stands as a node. */
  #members(ids: readonly string[]): string[] {
    return ids.flatMap((id) => {
      const members = [...(this.subgraphs.get(id) ?? [])].filter((each) => !this.subgraphs.has(each));
      return members.length > 0 ? members : id;
    });
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text);
    this.#at += found?.[0].length ?? 0;
    this.#line += (found?.[0] ?? '').split('\n').length - 1;
    return found;
  }

  /** `a & b` */
  #nodes(): readonly string[] {
    const ids: string[] = [];
    do {
      const [, id, shape, data = ''] = this.#take(NODE) ?? [];
      if (id === undefined) {
        const [rest] = this.#text.slice(this.#at).split('\n', 1);
        throw fileError('mermaid.syntax', { line: this.#line, found: shown(rest) });
      }
      const label = shape ?? /label:\s*("[^"]*"|[^,]*)/.exec(data)?.[1];
      this.mentions.node(id, { line: this.#line, column: 1 }, label ? [['label', plainText(label)]] : []);
      this.#describe(id, {
        ...(label && { lines: linesOf(label) }),
        ...((shape ?? data) && { shape: nameShape(shape ?? data) }),
      });
      ids.push(id);
      if (this.#open.length > 0 && !this.#placed.has(id)) {
        this.#placed.add(id);
        this.#describe(id, { frame: this.#open.at(-1) });
        for (const open of this.#open) this.subgraphs.get(open)!.add(id);
      }
    } while (this.#take(AND));
    return ids;
  }

  /** `a --> b & c --> d` */
  #chain(): void {
    let sources = this.#nodes();
    for (let link = this.#take(LINK); link; link = this.#take(LINK)) {
      const [, back, inside, arrow = '', behind] = link;
      this.#take(BETWEEN);
      const targets = this.#nodes();
      const label = inside ?? behind;
      const attributes = new Map(label === undefined ? [] : [['label', plainText(label)]]);
      const edge = { directed: arrow.endsWith('>') && !back, attributes, place: { line: this.#line, column: 1 } };
      // An invisible link only steers the layout.
      if (!arrow.startsWith('~')) this.chains.push({ sources, targets, edge });
      sources = targets;
    }
  }
}

/**
 * Reads a flowchart, by itself or as the only diagram of a Markdown file.
 * @throws InputError that names the line
 */
function readFlowchart(written: string): Flowchart {
  const text = written.replace(/\r\n?/g, '\n');
  const fences = [...text.matchAll(/^```mermaid/gm)];
  if (fences.length > 1) throw fileError('mermaid.several', { count: fences.length });
  const from = fences[0]?.index ?? 0;
  const start = MERMAID_START.exec(text.slice(from));
  if (!start?.[1]) throw fileError('mermaid.type', { type: start?.[2] ?? '?' });
  const at = from + start.index + start[0].length;
  const end = text.indexOf('\n```', at);
  const chart = new Flowchart(end < 0 ? text : text.slice(0, end), at);
  chart.read();
  return chart;
}

export const readMermaid = (text: string, name: string): Graph => readFlowchart(text).graph(name);

export function readMermaidDrawing(text: string): Drawing {
  const { boxes, chains } = readFlowchart(text);
  const count = chains.reduce((sum, { sources, targets }) => sum + sources.length * targets.length, 0);
  if (Math.max(boxes.size, count) > SHAPES_MAX) throw fileError('drawing.large', { maximum: SHAPES_MAX });
  const arrows = chains.flatMap(({ sources, targets, edge: { directed, attributes } }) =>
    sources.flatMap((from) =>
      targets.map((to) => ({ from, to, directed, label: String(attributes.get('label') ?? '') })),
    ),
  );
  return { boxes: [...boxes.values()], arrows };
}
