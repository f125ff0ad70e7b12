/** A run that begins again with more or fewer members has no action to tell, so its steps follow those members. */
import type { Setup } from '../../core/kernel/world.ts';
import { isFollowUp, type Intervention } from '../../core/model/intervention.ts';
import { changesInstances, isSystem, memberChangesIn } from '../../core/model/members.ts';
import { retargetNode } from '../../core/model/retarget.ts';
import { partOfInstance } from '../../io/scenarios/part-of-instance.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { isLostToFault, type Happening, type HappeningsRead } from './happenings.ts';
import { membershipOf } from '../../io/members/membership.ts';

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

export function findChangedMembers(before: Setup, after: Setup): ChangedMembers | undefined {
  const [old, now] = [groupNodes(before), groupNodes(after)];
  const isResized = (group: string): boolean => {
    const [was, is] = [old, now].map((nodes) => nodes.filter((node) => node.group === group).length);
    return was !== 0 && was !== is;
  };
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
export function withoutSideEffects(run: HappeningsRead, { registry }: Setup): HappeningsRead {
  const transports: unknown[] = registry.flatMap(({ protocol }) => (protocol.isOperatingSystem ? protocol.name : []));
  const isSideEffect = ({ source, key, args, event: { input, process } }: Happening): boolean =>
    input.kind === 'intervention'
      ? key === 'action.configure' && isFollowUp(input.intervention)
      : transports.includes(source === 'note' ? process : args['form']);
  return { ...run, happenings: run.happenings.filter((each) => !isSideEffect(each) && !isLostToFault(each)) };
}

/** Keeps the notes that name these nodes, and all actions and checks. */
export function narrowTo(nodes: readonly unknown[], run: HappeningsRead): HappeningsRead {
  const happenings = run.happenings.filter(
    ({ source, args }) =>
      source === 'action' ||
      source === 'check' ||
      Object.values(args)
        .flat()
        .some((value) => nodes.includes(value)),
  );
  return { ...run, happenings };
}
