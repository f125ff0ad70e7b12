/** Graphviz' language DOT (graphviz.org/doc/info/lang.html). */
import { parse, type ClusterStatementASTNode, type DotASTNode, type EdgeTargetASTNode } from '@ts-graphviz/ast';
import { placesIn } from '../text/decode.ts';
import { fileError } from '../text/file-error.ts';
import type { FilePosition } from '../text/placed-error.ts';
import type { Graph } from './graph.ts';
import { Mentions } from './mentions.ts';

type Entries = readonly (readonly [string, string])[];

/** The defaults from `node [...]` and `edge [...]`. A subgraph inherits them, and its own stay local. */
type Defaults = { readonly Node: Entries; readonly Edge: Entries; readonly Graph: Entries };

/** The text of a label without HTML, and without the breaks of lines and the fields of records. */
function plainLabel(label: string): string {
  return label.replace(/<[^<>]*>|\\[nlr]|[{|}]/g, ' ');
}

function entriesOf(children: readonly ClusterStatementASTNode[]): Entries {
  return children.flatMap((child) => {
    if (child.type !== 'Attribute') return [];
    const [name, value] = [child.key.value, child.value.value];
    return [[name, name === 'label' ? plainLabel(value) : value] as const];
  });
}

function idsOf(end: EdgeTargetASTNode): readonly string[] {
  return (end.type === 'NodeRef' ? [end] : end.children).map(({ id }) => id.value);
}

class Statements {
  readonly mentions = new Mentions();
  readonly #pairs = new Set<string>();
  readonly #graph: { readonly directed: boolean; readonly strict: boolean };

  constructor(graph: { readonly directed: boolean; readonly strict: boolean }) {
    this.#graph = graph;
  }

  read(statements: readonly ClusterStatementASTNode[], inherited: Defaults): void {
    let defaults = inherited;
    for (const statement of statements) {
      const { line = 1, column = 1 } = statement.location?.start ?? {};
      const place = { line, column };
      if (statement.type === 'Subgraph') this.read(statement.children, defaults);
      else if (statement.type === 'AttributeList') {
        defaults = { ...defaults, [statement.kind]: [...defaults[statement.kind], ...entriesOf(statement.children)] };
      } else if (statement.type === 'Node') {
        this.mentions.node(statement.id.value, place, entriesOf(statement.children), defaults.Node);
      } else if (statement.type === 'Edge') {
        const ends = statement.targets.map(idsOf);
        for (const id of ends.flat()) this.mentions.node(id, place, [], defaults.Node);
        this.#chain(ends, new Map([...defaults.Edge, ...entriesOf(statement.children)]), place);
      }
    }
  }

  #chain(ends: readonly (readonly string[])[], attributes: ReadonlyMap<string, string>, place: FilePosition): void {
    // An invisible edge only steers the layout.
    if (attributes.get('style')?.includes('invis')) return;
    const directed = this.#graph.directed && !['both', 'none'].includes(attributes.get('dir') ?? '');
    for (const [at, targets] of ends.slice(1).entries()) {
      for (const source of ends[at]!) {
        for (const target of targets) {
          const pair = JSON.stringify(directed ? [source, target] : [source, target].toSorted());
          if (this.#graph.strict && this.#pairs.has(pair)) continue;
          this.#pairs.add(pair);
          const [from, to] = directed && attributes.get('dir') === 'back' ? [target, source] : [source, target];
          this.mentions.link({ source: from, target: to, directed, attributes, place });
        }
      }
    }
  }
}

/** The parser's own limit of 100,000 elements is below that of a graph. */
const ELEMENTS_MAX = 1_000_000;

function parsed(text: string): DotASTNode {
  try {
    return parse(text, { maxASTNodes: ELEMENTS_MAX });
  } catch (error) {
    const { cause } = error as { readonly cause?: { readonly location?: { readonly start: { offset: number } } } };
    const offset = cause?.location?.start.offset;
    throw offset === undefined ? fileError('dot.unread') : fileError('dot.syntax', placesIn(text)(offset));
  }
}

/** @throws InputError with line and column */
export function readDot(text: string, fallbackName: string): Graph {
  const graph = parsed(text).children.find((child) => child.type === 'Graph');
  if (!graph) throw fileError('graph.empty');
  const statements = new Statements(graph);
  statements.read(graph.children, { Node: [], Edge: [], Graph: [] });
  return statements.mentions.graph(graph.id?.value || fallbackName);
}
