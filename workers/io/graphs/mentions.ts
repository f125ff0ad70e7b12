import { fileError } from '../text/file-error.ts';
import type { FilePosition } from '../text/placed-error.ts';
import type { Attribute } from './attributes.ts';
import { graphOf, LINKS_MAX, type FoundNode, type Graph } from './graph.ts';
import type { FoundLink } from './links.ts';

type Entries = Iterable<readonly [string, Attribute]>;

/** A graph in a format in which a node exists as soon as it is mentioned. */
export class Mentions {
  readonly #nodes = new Map<string, FoundNode>();
  readonly #links: FoundLink[] = [];

  /** @param defaults the attributes of a new node */
  node(id: string, place: FilePosition, attributes: Entries = [], defaults: Entries = []): void {
    const known = this.#nodes.get(id);
    const before = known?.attributes ?? defaults;
    this.#nodes.set(id, { id, place: known?.place ?? place, attributes: new Map([...before, ...attributes]) });
  }

  /** @throws InputError as soon as there are too many: one line can link a thousand nodes with a thousand others */
  link(link: FoundLink): void {
    for (const id of [link.source, link.target]) if (!this.#nodes.has(id)) this.node(id, link.place);
    if (this.#links.push(link) > 2 * LINKS_MAX) throw fileError('graph.many-edges', { maximum: LINKS_MAX });
  }

  /** @param frames ids that are nodes only where an edge ends at them */
  graph(name: string, frames: ReadonlySet<string> = new Set()): Graph {
    const nodes = [...this.#nodes.values()].map((node) => ({ ...node, frame: frames.has(node.id) }));
    return graphOf({ name, nodes, links: this.#links, downwards: false });
  }
}
