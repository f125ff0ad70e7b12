/** What Paste adds to a network. The copied nodes may be gone by then, as after Cut. */
import type { Intervention, NetworkChange } from '../../core/model/intervention.ts';
import { isSystem, wholeTopology } from '../../core/model/members.ts';
import type { NodeId, NodeSpec, Topology } from '../../core/model/topology.ts';
import { membershipOf, nextName, type DeclaredScenario } from './membership.ts';

/** A run's scenario, and its network at the playhead. */
export type NetworkNow = {
  readonly scenario: DeclaredScenario;
  readonly network: Topology;
  readonly partOf: (node: NodeId) => string;
};

/** The part or node that a paste copies; for a removed member, another of its kind. Undefined if there is none. */
function findNodeToCopy(
  id: NodeId,
  { scenario: before, partOf }: NetworkNow,
  { scenario, network }: NetworkNow,
): NodeId | undefined {
  if (isSystem(before)) return partOf(id);
  if (network.nodes.some((node) => node.id === id)) return id;
  const { kind, joins = 'by-itself' } = membershipOf(id, before);
  if (joins === 'by-itself') return undefined;
  return network.nodes.findLast((node) => membershipOf(node.id, scenario).kind === kind)?.id;
}

/** The action that pastes nodes as copies, or else restores them with their links. Null if a kind would change. */
export function pasteOf(nodes: readonly NodeSpec[], copied: NetworkNow, now: NetworkNow): Intervention | null {
  const known = wholeTopology(now.scenario);
  const taken = new Set([...known.nodes, ...known.links].map(({ id }) => id));
  const takeName = (old: string, names = taken): string => {
    const name = nextName(old, names);
    names.add(name);
    return name;
  };
  const labels = new Set(known.nodes.map(({ label }) => label));
  const restoredIds = new Map<NodeId, NodeId>();
  const changes = nodes.map((node): NetworkChange => {
    const like = findNodeToCopy(node.id, copied, now);
    if (like !== undefined) return { kind: 'add-node', node, like };
    restoredIds.set(node.id, takeName(node.id));
    return { kind: 'add-node', node: { ...node, id: restoredIds.get(node.id)!, label: takeName(node.label, labels) } };
  });
  const changesKind = ([old, id]: [NodeId, NodeId]) =>
    membershipOf(old, copied.scenario).kind !== membershipOf(id, now.scenario).kind;
  // The protocol of a drawing is set up anew on any network.
  if (!now.scenario.runs && [...restoredIds].some(changesKind)) return null;
  for (const link of copied.network.links.filter(({ ends }) => ends.some((end) => restoredIds.has(end)))) {
    const [a, b] = link.ends.map((end) => restoredIds.get(end) ?? now.network.nodes.find(({ id }) => id === end)?.id);
    if (a && b) changes.push({ kind: 'add-link', link: { ...link, id: takeName(link.id), ends: [a, b] } });
  }
  return { kind: 'redraw', changes };
}
