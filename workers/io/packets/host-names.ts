/** Unique names for the nodes in an exported file, where names are their only identity. */
import type { NodeId, NodeSpec } from '../../core/model/topology.ts';

export class HostNames {
  readonly #names = new Map<NodeId, string>();
  readonly #taken = new Set<string>();
  readonly #spell: (name: string) => string;

  /**
   * A node is called by its label, or by its id where the label is empty or also another's.
   * @param spell replaces what the file cannot hold in a name
   */
  constructor(nodes: readonly Pick<NodeSpec, 'id' | 'label'>[], spell = (name: string): string => name) {
    this.#spell = spell;
    const counts = new Map<string, number>();
    for (const { label } of nodes) counts.set(label, (counts.get(label) ?? 0) + 1);
    const wanted = nodes.map(({ id, label }) => ({ id, name: label !== '' && counts.get(label) === 1 ? label : id }));
    // `New_York` keeps its name, and `New York` gets another.
    for (const { id, name } of wanted) if (spell(name) === name && !this.#taken.has(name)) this.#give(id, name);
    for (const { id, name } of wanted) if (!this.#names.has(id)) this.#give(id, name);
  }

  /** A node that joined during the run is named by its id. */
  of(node: NodeId): string {
    return this.#names.get(node) ?? this.#give(node, node);
  }

  #give(node: NodeId, wanted: string): string {
    const spelled = this.#spell(wanted);
    let name = spelled;
    for (let number = 2; this.#taken.has(name); number++) name = `${spelled}_${number}`;
    this.#names.set(node, name);
    this.#taken.add(name);
    return name;
  }
}
