/** Decides whether nodes come and go at the playhead, or the run begins again with them. */
import type { Intervention, NetworkChange } from '../../../workers/core/model/intervention.ts';
import { changesIn, memberChangesIn, originalOf, withAdded } from '../../../workers/core/model/members.ts';
import { joinsLive } from '../../../workers/core/model/joins-live.ts';
import { partOfInstance, type Renumbered } from '../../../workers/core/model/retarget.ts';
import { algorithmCode, type Scenario } from '../../../workers/core/model/scenario.ts';
import type { Topology } from '../../../workers/core/model/topology.ts';
import type { BranchEdit, Problem, ShortForm } from '../../../workers/service/contract.ts';
import { appearanceOf, isAlgorithm } from '../../base/protocols/appearance.ts';
import { withInstance } from '../actions/instances.ts';
import { completeChanges, findServer, membershipOf } from '../actions/members.ts';
import { topologyOfFrame } from '../actions/network-changes.ts';
import { numberOf, renumber, renumberDocument } from '../actions/renumber.ts';
import { restartForNewNode } from '../actions/restart-for-new-node.ts';
import { scenarioOfBranch } from '../state/branch-scenario.ts';
import type { Session, SessionState } from '../state/types.ts';

/** An action at the playhead, an edit from the start, or neither. `says` is a sentence for the user. */
export type Plan = {
  readonly action?: Intervention;
  readonly edit?: BranchEdit;
  readonly says?: SessionState['problem'];
};

const BEGINS_AGAIN: Problem = { key: 'members.begins-again', args: {} };

const scenarioOf = ({ store }: Session): Scenario => scenarioOfBranch(store.getState(), store.getState().branch);

/** @param runs the side-by-side runs, which begin again together */
export async function planRedrawing(session: Session, runs: readonly Session[], action: Intervention): Promise<Plan> {
  const [scenario, frame] = [scenarioOf(session), session.player.frame()];
  if (!frame) return {};
  if (scenario.source?.document['parts'] !== undefined) {
    return runs.every((run) => changesLive(run, action)) ? { action } : planInstances(session, action);
  }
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
function changesLive(session: Session, action: Intervention): boolean {
  const scenario = scenarioOf(session);
  const meansDesign = session.player.playhead.time === 0 || session.store.getState().showsWeakSpots;
  return memberChangesIn(action).every(({ member, copy }) => {
    const isOnlyInRun = !copy && originalOf(member, scenario.interventions) !== member;
    return (!meansDesign || isOnlyInRun) && joinsLive(partOfInstance(member, scenario), scenario, appearanceOf);
  });
}

/** The nodes of a system follow from its parts. */
async function planInstances({ simulator, store, player }: Session, action: Intervention): Promise<Plan> {
  const members = memberChangesIn(action);
  let form = await simulator.shortForm(store.getState().info.run, store.getState().branch);
  const removed: ShortForm['instances'][number][] = [];
  for (const { member, copy } of members) {
    const instance = form.instances.find(({ id }) => id === member) ?? {
      id: member,
      part: partOfInstance(member, store.getState().info.scenario),
      region: null,
    };
    const name = instance.part;
    if (!copy && !numberOf(instance)) return { says: { key: 'members.last', args: { name: member } } };
    // All shards of a database lose the same replica at once.
    if (removed.some((other) => other.part === name && numberOf(other) === numberOf(instance))) continue;
    const document = withInstance(form, name, copy ? 1 : -1);
    if (!document) return { says: { key: copy ? 'members.no-copy' : 'members.last', args: { name } } };
    form = { ...form, document };
    if (!copy) removed.push(instance);
  }
  const renumbered = removed.length > 0 && renumber(form, removed, store.getState().info.scenario.topology.links);
  const source = { document: renumbered ? renumberDocument(form, renumbered) : form.document, text: form.text };
  const expanded = await simulator.expand(source.document);
  if (!expanded.ok) return { says: expanded.problem };
  const edit = {
    kind: 'draw',
    do: { kind: 'source', source, rerun: true, ...(renumbered && { renumbered }) },
  } as const;
  if (!renumbered) {
    return { edit, ...(player.playhead.time > 0 && !store.getState().showsWeakSpots && { says: BEGINS_AGAIN }) };
  }
  // The selected name may be another instance's now.
  store.setState({ selection: null });
  return { edit, says: tellRemoval(form, renumbered) };
}

function tellRemoval({ instances }: ShortForm, renumbered: Renumbered): SessionState['problem'] {
  const changed = Object.entries(renumbered).filter(([old]) => instances.some(({ id }) => id === old));
  const gone = changed.flatMap(([old, now]) => (now ? [] : old));
  const moves = changed.flatMap(([old, now]) => (now ? `${old} → ${now}` : []));
  const args = { moves: moves.length > 3 ? [moves[0]!, '…', moves.at(-1)!] : moves };
  return {
    key: 'members.removed',
    args: { gone },
    findings: moves.length > 0 ? [{ key: 'members.renamed', args }] : [],
  };
}
