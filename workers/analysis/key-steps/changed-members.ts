/** A run that begins again with more or fewer members has no action to tell, so its steps follow those members. */
import type { Setup } from '../../core/kernel/world.ts';
import { isFollowUp, type Intervention } from '../../core/model/intervention.ts';
import { changesInstances, isSystem, memberChangesIn } from '../../core/model/members.ts';
import { retargetNode } from '../../core/model/retarget.ts';
import { partOfInstance } from '../../io/scenarios/part-of-instance.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { membershipOf } from '../../io/members/membership.ts';
import { isLostToFault, type Happening } from './happenings.ts';
import { keepOnly, type ComparedRun, type HappeningsRead } from './reading.ts';

/** `peers` are all nodes of the parts or kinds that have grown or shrunk. */
export type ChangedMembers = { readonly added: readonly NodeId[]; readonly peers: readonly NodeId[] };

/** The part or the kind of each node, without the spares that an autoscaler has not started. */
function groupNodes({ scenario, registry }: Setup) {
  const appearanceOf = (protocol: string) => registry.find((each) => each.protocol.name === protocol)?.view;
  const spares = new Set(
    scenario.processes.flatMap(({ protocol, config }) => appearanceOf(protocol)?.members?.(config).spares ?? []),
  );
  const started = scenario.topology.nodes.filter(({ id }) => !spares.has(id));
  return started.map(({ id }) => ({
    id,
    group: isSystem(scenario)
      ? partOfInstance(id, scenario)
      : membershipOf(id, { ...scenario, appearanceOf }).kind.name,
  }));
}

/** The members in which two designs differ; undefined unless a part or kind that both have has grown or shrunk. */
export function findChangedMembers(before: Setup, after: Setup): ChangedMembers | undefined {
  const old = groupNodes(before);
  const now = groupNodes(after);
  const sizeIn = (nodes: typeof now, group: string): number => nodes.filter((node) => node.group === group).length;
  const isResized = (group: string): boolean => sizeIn(old, group) > 0 && sizeIn(old, group) !== sizeIn(now, group);
  const resized = [...new Set(now.map(({ group }) => group))].filter(isResized);
  if (resized.length === 0) return undefined;
  const peers = now.flatMap(({ id, group }) => (resized.includes(group) ? id : []));
  const known = new Set(old.map(({ id, group }) => retargetNode(id, group, [before.scenario, after.scenario])));
  return { added: peers.filter((id) => !known.has(id)), peers };
}

/** The instances that an action adds to a system, and their peers. Other parts' requests would hide what they do. */
export function findChangedInstances(
  action: Intervention,
  { scenario, interventions }: Setup,
): ChangedMembers | undefined {
  if (!changesInstances(action, scenario)) return undefined;
  const changes = memberChangesIn(action);
  const parts = changes.map(({ member }) => partOfInstance(member, { ...scenario, interventions }));
  const others = scenario.topology.nodes.flatMap(({ id }) => (parts.includes(partOfInstance(id, scenario)) ? id : []));
  const added = changes.flatMap(({ copy }) => copy?.id ?? []);
  return { added, peers: [...others, ...added] };
}

/**
 * Every change of members opens or closes connections, may adjust settings, and meets the earlier faults. None of that
 * tells what the members do.
 */
function withoutSideEffects(run: HappeningsRead, { registry }: Setup): HappeningsRead {
  const transports: unknown[] = registry.flatMap(({ protocol }) => (protocol.isOperatingSystem ? protocol.name : []));
  const isSideEffect = ({ source, key, args, event: { input, process } }: Happening): boolean =>
    input.kind === 'intervention'
      ? key === 'action.configure' && isFollowUp(input.intervention)
      : transports.includes(source === 'note' ? process : args['form']);
  return keepOnly(run, (each) => !isSideEffect(each) && !isLostToFault(each));
}

/** Keeps the notes that name these nodes, and all actions and checks. */
function narrowTo(nodes: readonly unknown[], run: HappeningsRead): HappeningsRead {
  const namesNode = (value: unknown): boolean => [value].flat().some((item) => nodes.includes(item));
  return keepOnly(
    run,
    ({ source, args }) => ['action', 'check'].includes(source) || Object.values(args).some(namesNode),
  );
}

/** Narrows both runs to the new members, or to their peers if there are none or they only repeat one note. */
export function narrowToMembers(compared: ComparedRun, { added, peers }: ChangedMembers): ComparedRun {
  const run = withoutSideEffects(compared.run, compared.setup);
  const takePart = (nodes: readonly NodeId[]): boolean =>
    new Set(narrowTo(nodes, run).happenings.flatMap(({ source, key }) => (source === 'note' ? key : []))).size > 1;
  const nodes = [added, peers].find(takePart);
  if (!nodes) return { ...compared, run };
  return { ...compared, run: narrowTo(nodes, run), without: compared.without && narrowTo(nodes, compared.without) };
}
