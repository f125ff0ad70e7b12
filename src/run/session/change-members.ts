/** Decides whether nodes come and go at the playhead, or the run begins again with them. */
import type { Intervention, NetworkChange } from '../../../workers/core/model/intervention.ts';
import { changesIn, isSystem, memberChangesIn, withAdded } from '../../../workers/core/model/members.ts';
import { algorithmCode, type Scenario } from '../../../workers/core/model/scenario.ts';
import type { Topology } from '../../../workers/core/model/topology.ts';
import type { Plan, Problem } from '../../../workers/service/contract.ts';
import { isAlgorithm } from '../../base/protocols/appearance.ts';
import { completeChanges, findServer, membershipOf } from '../actions/members.ts';
import { topologyOfFrame } from '../actions/network-changes.ts';
import { restartForNewNode } from '../actions/restart-for-new-node.ts';
import { placeOf } from '../state/branches.ts';
import { scenarioOfBranch } from '../state/branch-scenario.ts';
import type { Session } from '../state/types.ts';

const BEGINS_AGAIN: Problem = { key: 'members.begins-again', args: {} };

const scenarioOf = ({ store }: Session): Scenario => scenarioOfBranch(store.getState(), store.getState().branch);

/** @param runs the side-by-side runs, which begin again together */
export async function planRedrawing(session: Session, runs: readonly Session[], action: Intervention): Promise<Plan> {
  const [scenario, frame] = [scenarioOf(session), session.player.frame()];
  if (!frame) return {};
  if (isSystem(scenario)) return planInstances(session, runs, action);
  const network = topologyOfFrame(frame);
  const hasBegun = frame.playhead.event >= 0;
  const inEachRun = runs.map((run) => asServer(action, scenarioOf(run), network, hasBegun));
  const asked = changesIn(inEachRun.includes(action) ? action : inEachRun[0]!) as readonly NetworkChange[];
  const wished = asked.map((change) =>
    justGoes(change, asked, scenario, network) ? { kind: change.kind, node: change.node } : change,
  );
  const members = wished.flatMap(memberChangesIn);
  if (members.length === 0) {
    const processes = runs.flatMap((run) => scenarioOf(run).processes);
    const edit = hasBegun && restartForNewNode(action, { ...scenario, processes }, frame);
    return edit ? { edit } : { action: wished.length === 1 ? wished[0]! : { kind: 'redraw', changes: wished } };
  }
  const atPlayhead = (): Plan => ({ action: { kind: 'redraw', changes: completeChanges(wished, scenario, network) } });
  // An algorithm declares no members: a copy runs the same code.
  if (scenario.processes.some(({ protocol }) => isAlgorithm(protocol))) return atPlayhead();
  const single = members.find(({ member }) => !membershipOf(member, scenario).joins);
  // The protocol of a drawing is set up anew on any network.
  if (single && !scenario.runs) return { says: { key: 'members.no-copy', args: { name: single.copy!.label } } };
  const restarts =
    single !== undefined ||
    members.some(({ member }) => runs.some((run) => membershipOf(member, scenarioOf(run)).joins === 'restart'));
  // An edit of the network would lose a user's code.
  if ((hasBegun && !restarts) || algorithmCode(scenario) !== undefined) return atPlayhead();
  const earlier = listEarlierCopies(scenario);
  const changes = [...earlier, ...completeChanges(wished, scenario, withAdded(scenario.topology, earlier))];
  return { edit: { kind: 'draw', do: { kind: 'redraw', changes } }, ...(hasBegun && { says: BEGINS_AGAIN }) };
}

/** A node that is drawn into a cluster, or among running servers, is one more of them. Routers are linked by hand. */
function asServer(
  action: Intervention,
  scenario: Scenario,
  { nodes, links }: Topology,
  hasBegun: boolean,
): Intervention {
  if (action.kind !== 'add-node' || links.length === 0) return action;
  const server = findServer(scenario, nodes);
  if (!server) return action;
  const { joins, isInCluster } = membershipOf(server.id, scenario);
  return isInCluster || (hasBegun && joins === 'live') ? { like: server.id, ...action } : action;
}

/** Routers, clients and the last nodes of a kind have no group to leave. */
function justGoes(
  change: NetworkChange,
  all: readonly NetworkChange[],
  scenario: Scenario,
  { nodes }: Topology,
): change is Extract<NetworkChange, { kind: 'remove-node' }> {
  if (change.kind !== 'remove-node' || !change.leaves) return false;
  const { kind, joins = 'by-itself' } = membershipOf(change.node, scenario);
  if (joins === 'by-itself' || kind.offersWork) return true;
  const staying = nodes.filter(({ id }) => !all.some((other) => other.kind === 'remove-node' && other.node === id));
  return staying.every(({ id }) => membershipOf(id, scenario).kind !== kind);
}

/** Copies that were made during the run move to its start, or they would have no links to the new member. */
function listEarlierCopies({ interventions, topology }: Scenario): NetworkChange[] {
  const isLate = (action: Intervention): boolean =>
    memberChangesIn(action).some(({ copy }) => copy && !topology.nodes.some(({ id }) => id === copy.id));
  return interventions.flatMap(({ do: action }) => (action.kind === 'redraw' && isLate(action) ? action.changes : []));
}

/** At 0 s, and beside the list of its weak spots, the user means the design. */
async function planInstances(session: Session, runs: readonly Session[], action: Intervention): Promise<Plan> {
  const { simulator, store, player } = session;
  const meansDesign = player.playhead.time === 0 || runs.some((run) => run.store.getState().showsWeakSpots);
  const plan = await simulator.planInstances(placeOf(session), runs.map(placeOf), action, meansDesign);
  // After a removal, the selected name may be another instance's.
  if (plan.edit && plan.says) store.setState({ selection: null });
  return plan.edit && !meansDesign ? { says: BEGINS_AGAIN, ...plan } : plan;
}
