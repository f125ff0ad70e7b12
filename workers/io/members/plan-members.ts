/** Decides whether the nodes of a network come and go at the playhead, or the run begins again with them. */
import type { Intervention, NetworkChange } from '../../core/model/intervention.ts';
import { changesIn, memberChangesIn, withAdded } from '../../core/model/members.ts';
import { completeChanges, findServer, membershipOf, type DeclaredScenario } from './membership.ts';
import { changesBetween } from '../../core/model/network-changes.ts';
import { algorithmCode } from '../../core/model/scenario.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Plan } from '../../core/contract/actions.ts';

export const BEGINS_AGAIN = { key: 'members.begins-again', args: {} };

/**
 * Plans a change of the network: an `action` at the playhead, an `edit` that restarts the run, or a refusal (`says`).
 * @param runs the side-by-side runs, which begin again together
 * @param network at the playhead
 */
export function planRedrawing(
  action: Intervention,
  scenario: DeclaredScenario,
  runs: readonly DeclaredScenario[],
  network: Topology,
  hasBegun: boolean,
): Plan {
  const inEachRun = runs.map((run) => asServer(action, run, network, hasBegun));
  const asked = changesIn(inEachRun.includes(action) ? action : inEachRun[0]!) as readonly NetworkChange[];
  const wished = asked.map((change) =>
    needsNoHandover(change, asked, scenario, network) ? { kind: change.kind, node: change.node } : change,
  );
  const members = wished.flatMap(memberChangesIn);
  if (members.length === 0) {
    const addsNode = asked.some(({ kind }) => kind === 'add-node');
    if (!hasBegun || !addsNode || !scenario.runs || runs.every(takesAnyNode)) {
      const [only, ...others] = wished;
      return { action: only && others.length === 0 ? only : { kind: 'redraw', changes: wished } };
    }
    const changes = [...changesBetween(scenario.topology, network), ...asked];
    return { edit: { kind: 'draw', do: { kind: 'run', runs: scenario.runs, changes } } };
  }
  const atPlayhead = (): Plan => ({ action: { kind: 'redraw', changes: completeChanges(wished, scenario, network) } });
  // An algorithm declares no members: a copy runs the same code.
  if (scenario.processes.some(({ protocol }) => scenario.appearanceOf(protocol)?.glyphsInTurn)) return atPlayhead();
  const uncopyable = members.find(({ member }) => !membershipOf(member, scenario).joins);
  // The protocol of a drawing is set up anew on any network.
  if (uncopyable && !scenario.runs) return { says: { key: 'members.no-copy', args: { name: uncopyable.copy!.label } } };
  const restarts =
    uncopyable !== undefined ||
    members.some(({ member }) => runs.some((run) => membershipOf(member, run).joins === 'restart'));
  // An edit of the network would lose a user's code.
  if ((hasBegun && !restarts) || algorithmCode(scenario) !== undefined) return atPlayhead();
  const earlier = listEarlierCopies(scenario);
  const changes = [...earlier, ...completeChanges(wished, scenario, withAdded(scenario.topology, earlier))];
  return { edit: { kind: 'draw', do: { kind: 'redraw', changes } }, ...(hasBegun && { says: BEGINS_AGAIN }) };
}

function takesAnyNode({ processes, appearanceOf }: DeclaredScenario): boolean {
  return processes.every(({ protocol }) =>
    Object.values(appearanceOf(protocol)?.members?.({}).kinds ?? {}).includes('by-itself'),
  );
}

/** Makes a node that is drawn into a cluster, or among running servers, a copy of one. Other actions stay. */
function asServer(
  action: Intervention,
  scenario: DeclaredScenario,
  { nodes, links }: Topology,
  hasBegun: boolean,
): Intervention {
  if (action.kind !== 'add-node' || links.length === 0) return action;
  const server = findServer(scenario, nodes);
  if (!server) return action;
  const { joins, isInCluster } = membershipOf(server.id, scenario);
  return isInCluster || (hasBegun && joins === 'live') ? { like: server.id, ...action } : action;
}

/** Whether a node that leaves can just be removed: routers, clients and the last of a kind have no group to tell. */
function needsNoHandover(
  change: NetworkChange,
  all: readonly NetworkChange[],
  scenario: DeclaredScenario,
  { nodes }: Topology,
): change is Extract<NetworkChange, { kind: 'remove-node' }> {
  if (change.kind !== 'remove-node' || !change.leaves) return false;
  const { kind, joins = 'by-itself' } = membershipOf(change.node, scenario);
  if (joins === 'by-itself' || kind.offersWork) return true;
  const staying = nodes.filter(({ id }) => !all.some((other) => other.kind === 'remove-node' && other.node === id));
  return staying.every(({ id }) => membershipOf(id, scenario).kind !== kind);
}

/** The changes that made copies during the run. They move to its start, or the new member would lack links to them. */
function listEarlierCopies({ interventions, topology }: DeclaredScenario): NetworkChange[] {
  const isLate = (action: Intervention): boolean =>
    memberChangesIn(action).some(({ copy }) => copy && !topology.nodes.some(({ id }) => id === copy.id));
  return interventions.flatMap(({ do: action }) => (action.kind === 'redraw' && isLate(action) ? action.changes : []));
}
