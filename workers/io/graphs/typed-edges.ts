/** Edges as exercises write them: `c(p,q)=4`, `<v1,v2,5>`, `(a,b,5)`, and neighbours with their costs, `A: B(2), C(9)`. */
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import type { Graph, Note } from './graph.ts';
import { Mentions } from './mentions.ts';

const NAME = String.raw`[\p{L}\p{N}_.'-]{1,200}`;
const COST = String.raw`-?\d+(?:\.\d+)?|∞|inf`;

/** `c(p,q)=4` or `<v1,v2,5>`. Both patterns are sticky, so each edge must follow the one before. */
const PAIR = new RegExp(
  String.raw`\p{L}{0,8}(?<bracket>[(<⟨〈]) ?(?<source>${NAME}) ?, ?(?<target>${NAME}) ?(?:, ?(?<inside>${COST}) ?)?[)>⟩〉](?: ?[=:]? ?(?<cost>${COST}))?[ ,;、]*`,
  'guy',
);
/** `B(2)` or `(B, 2)`. */
const NEIGHBOUR = new RegExp(
  String.raw`(?:(?<target>${NAME}) ?[([] ?(?<cost>${COST}) ?[)\]]|\( ?(?<inner>${NAME}) ?, ?(?<inside>${COST}) ?\))(?:[ ,;、]|->|→)*`,
  'guy',
);
const OWNER = new RegExp(String.raw`^(${NAME}?) ?(?::|->|→) ?(.*)$`, 'u');
const NODE_SET = /^V(?:\(G\))? ?= ?\{([^{}()<>]*)\}[ ,;]*/i;

/** Without `arrow`, the notation leaves the direction open. */
type Edge = {
  readonly source: string;
  readonly target: string;
  readonly cost: string | undefined;
  readonly arrow: boolean;
};
type Line = { readonly nodes: readonly string[]; readonly edges: readonly Edge[] };

/** The matches of a sticky pattern in a list, which may be in brackets; null unless they are the whole list. */
function itemsIn(list: string, pattern: RegExp): readonly { readonly [group: string]: string | undefined }[] | null {
  const inner = list.replace(/^\[ ?(.*?) ?\]$|^\{? ?(.*?) ?\}?[.。,;]?$/, '$1$2');
  const matches = [...inner.matchAll(pattern)];
  return matches.map(([text]) => text).join('') === inner ? matches.map(({ groups }) => groups!) : null;
}

function readLine(line: string): Line | null {
  const nodes = NODE_SET.exec(line)?.[1]!.match(/[^ ,]+/g) ?? [];
  const pairs = itemsIn(line.replace(NODE_SET, '').replace(/^\p{L}{1,8}(?:\(G\))? ?= ?/u, ''), PAIR);
  if (pairs) {
    const edges = pairs.map(({ bracket, source = '', target = '', inside, cost = inside }) => ({
      source,
      target,
      cost,
      arrow: bracket !== '(',
    }));
    return { nodes, edges };
  }
  const [, source, list = ''] = OWNER.exec(line) ?? [];
  const neighbours = itemsIn(list, NEIGHBOUR);
  if (source === undefined || !neighbours) return null;
  const edges = neighbours.map(({ inner = '', target = inner, inside, cost = inside }) => ({
    source,
    target,
    cost,
    arrow: true,
  }));
  return { nodes: [source], edges };
}

/** @throws InputError that names the first line which is neither edges nor a title */
export function readTypedEdges(text: string, name: string): Graph {
  const mentions = new Mentions();
  const notes: Note[] = [];
  let hasBegun = false;
  for (const [at, written] of text
    .normalize('NFKC')
    .split(/\r\n?|\n/)
    .entries()) {
    const line = written
      .replace(/(?:#|\/\/|^```).*/, '')
      .replace(/\s+/g, ' ')
      .trim();
    const [read, place] = [readLine(line), { line: at + 1, column: 1 }];
    if (!read && (hasBegun || /[(<]/.test(line))) {
      throw fileError('edge-list.notation', { line: place.line, found: shown(line) });
    }
    if (!read) notes.push({ key: 'warning.graph-lines', args: { count: 1, line: place.line } });
    for (const node of read?.nodes ?? []) mentions.node(node, place);
    for (const { source, target, cost, arrow } of read?.edges ?? []) {
      hasBegun = true;
      for (const node of [source, target]) mentions.node(node, place);
      if (cost === '∞' || cost === 'inf') continue;
      const attributes = new Map(cost === undefined ? [] : [['weight', Number(cost)]]);
      mentions.link({ source, target, directed: true, unstated: !arrow, attributes, place });
    }
  }
  const graph = mentions.graph(name);
  const hasWeights = graph.links.some(({ attributes }) => attributes.own.size > 0);
  const stated = { ...(hasWeights && { cost: 'weight' }), directed: graph.oneWay > 0 };
  return { ...graph, stated, notes: [...notes, ...graph.notes] };
}
