/**
 * Instances that join and leave a system during a run. The design stays as it is. A new instance gets the region, the
 * links and the events that it would have in a design with one more.
 */
import type { Address, AddressedIntervention, Intervention, NetworkChange } from '../../core/model/intervention.ts';
import { compareAddresses, isFollowUp, withFollowUps, type FollowUp } from '../../core/model/intervention.ts';
import { changesIn, changesInstances, memberChangesIn, withAdded } from '../../core/model/members.ts';
import { joinsLive } from '../../core/model/joins-live.ts';
import type { Registry } from '../../core/model/protocol.ts';
import {
  partOfInstance,
  retargetAmong,
  retargetNode,
  retargetPart,
  serversIn,
  type Designs,
} from '../../core/model/retarget.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { otherEnd, type LinkSpec, type NodeId, type NodeSpec } from '../../core/model/topology.ts';
import { compose } from '../../protocols/systems/parts/compose.ts';
import { InputError, shown } from '../text/input-error.ts';
import { expandShort } from './short/expand.ts';
import { isList, objectOf, omitted } from './short/reader.ts';
import type { Json } from '../../core/util/json.ts';

type Interventions = readonly AddressedIntervention[];
type Moment = {
  readonly scenario: Scenario;
  readonly registry: Registry;
  readonly interventions: Interventions;
  readonly at: Address;
};
type Change = { readonly changes: readonly NetworkChange[]; readonly followUps: readonly FollowUp[] };

const listPast = ({ interventions, at }: Moment): Interventions =>
  interventions.filter((each) => compareAddresses(each.at, at) <= 0).sort((a, b) => compareAddresses(a.at, b.at));
export const networkAfter = ({ topology }: Scenario, interventions: Interventions) =>
  withAdded(
    topology,
    interventions.flatMap((each) => changesIn(each.do)),
  );

function listStaying(moment: Moment): NodeSpec[] {
  const past = listPast(moment);
  const gone = past
    .flatMap((each) => changesIn(each.do))
    .flatMap((each) => (each.kind === 'remove-node' ? each.node : []));
  return networkAfter(moment.scenario, past).nodes.filter(({ id }) => !gone.includes(id));
}

const instancesIn = (nodes: readonly NodeSpec[], part: string, scenario: Scenario) =>
  nodes.filter(({ id }) => partOfInstance(id, scenario) === part);
const highestNumber = (instances: readonly NodeSpec[], part: string): number =>
  Math.max(...instances.map(({ id }) => Number(id.slice(part.length + 1)) || 1));

/** The design that has these nodes too, each in a region that its part is in. */
function grownDesign({ scenario, registry }: Moment, added: readonly NodeSpec[]): Scenario {
  // A balancer's weights are one too few now, and place no node.
  const unweighted = JSON.stringify(scenario.source!.document, (key, value: Json) =>
    key === 'weights' && isList(value) ? [] : value,
  );
  const { events, ...document } = omitted(JSON.parse(unweighted), ['suggestion', 'opening', 'expect']);
  const [parts, regions] = [{ ...objectOf(document['parts']) }, { ...objectOf(document['regions']) }];
  for (const { id } of added) {
    const name = partOfInstance(id, scenario);
    const own = instancesIn(scenario.topology.nodes, name, scenario);
    if (own.length === 0) continue;
    const part = typeof parts[name] === 'string' ? { is: parts[name] } : objectOf(parts[name]);
    const count = highestNumber(instancesIn(added, name, scenario), name);
    parts[name] = { ...part, count, ...(isList(part['region']) && { region: part['region'].slice(0, own.length) }) };
    const { id: sibling, region = '' } = own[(Number(id.slice(name.length + 1)) - 1) % own.length]!;
    const listed = [regions[region] ?? []].flat();
    if (sibling !== name && listed.includes(sibling)) regions[region] = [...listed, id];
  }
  // An event in the full form names single nodes, whose ids may be others here.
  const general = [events ?? []].flat().filter((event) => !('do' in objectOf(event)));
  return expandShort({ ...document, parts, ...(document['regions'] && { regions }), events: general }, registry)
    .scenario;
}

/** The part of an action that is about a node or its links. */
function narrowed(action: Intervention, node: NodeId, links: readonly string[]): Intervention[] {
  if (action.kind === 'partition') return action.cuts.flatMap((cut) => narrowed({ kind: 'cut', ...cut }, node, links));
  if (action.kind === 'heal') return action.links.flatMap((link) => narrowed({ kind: 'restore', link }, node, links));
  if ('link' in action) return links.some((link) => link === action.link) ? [action] : [];
  return 'node' in action && action.node === node ? [action] : [];
}

/** A new link is cut while all of its `models` are: the links from the other instances to the same node. */
function inheritCut(link: LinkSpec, far: NodeId, models: readonly string[], moment: Moment): FollowUp[] {
  const past = listPast(moment);
  const on = (ids: readonly string[], { do: action }: AddressedIntervention) =>
    narrowed(action, '', ids).filter(({ kind }) => kind !== 'set-link');
  const states = models.map((id) => past.flatMap((each) => on([id], each)).at(-1));
  if (states.length === 0 || !states.every((state) => state?.kind === 'cut')) return [];
  const { from } = states[0]!;
  const end = moment.interventions.find(
    (each) => !past.includes(each) && on(models, each).some(({ kind }) => kind === 'restore'),
  );
  return [
    { do: { kind: 'cut', link: link.id, ...(from && { from: from === far ? far : otherEnd(link, far) }) } },
    ...(end ? [{ at: end.at, do: { kind: 'restore', link: link.id } } as const] : []),
  ];
}

/** The crash from which a node has not restarted yet. */
function lastingCrash(node: NodeId, moment: Moment): Intervention | undefined {
  const last = listPast(moment)
    .flatMap((each) => narrowed(each.do, node, []))
    .findLast(({ kind }) => kind === 'crash' || kind === 'restart');
  return last?.kind === 'crash' ? last : undefined;
}

/** The later faults of a whole part or region, its region's crash, and all settings of links, for a new node. */
function shareEvents(
  { id: node, region = '' }: NodeSpec,
  links: readonly LinkSpec[],
  grown: Scenario,
  moment: Moment,
): FollowUp[] {
  const { scenario, interventions } = moment;
  const isInRun = (one: AddressedIntervention) => (each: AddressedIntervention) => each.at.time === one.at.time;
  const scripted = grown.interventions.filter(
    (one) => interventions.some(isInRun(one)) || !scenario.interventions.some(isInRun(one)),
  );
  const others = interventions
    .filter((one) => !scripted.some(isInRun(one)))
    .flatMap((one) => retargetAmong(one, interventions, [scenario, grown]));
  const inRun = (_key: string, value: Json): Json =>
    typeof value === 'string' ? retargetNode(value, [grown, scenario]) : value;
  const ids = links.map(({ id }) => id);
  const draining = new Set<NodeId | undefined>();
  // In a rolling restart, each caller begins and ends the draining of the node.
  const drains = (action: Intervention): boolean =>
    action.kind === 'configure' &&
    isList(action.set['draining']) &&
    (action.set['draining'].includes(node) ? Boolean(draining.add(action.node)) : draining.delete(action.node));
  const all = [...scripted, ...others];
  // A new instance can replace the crashed ones of its part, but only where its region still runs.
  const staying = listStaying(moment).map(({ id }) => id);
  const servers = serversIn(region, scenario).filter((server) => staying.includes(server));
  const isRegionDown = servers.length > 0 && servers.every((server) => lastingCrash(server, moment));
  const crash = isRegionDown && lastingCrash(node, { ...moment, interventions: all });
  return all.flatMap(({ at, do: action }): FollowUp[] => {
    const own: Intervention[] = JSON.parse(
      JSON.stringify(drains(action) ? [action] : narrowed(action, node, ids)),
      inRun,
    );
    if (compareAddresses(at, moment.at) > 0) return own.map((each) => ({ at, do: each }));
    return action.kind === 'set-link' || action === crash ? own.map((each) => ({ do: each })) : [];
  });
}

/** A copy starts with what events have set on its original, so it follows when they set that back. */
function followSettings(node: NodeId, original: NodeId, moment: Moment): FollowUp[] {
  const all = moment.interventions.flatMap(({ at, do: action }) =>
    action.kind === 'configure' && action.node === original ? { at, do: { ...action, node } } : [],
  );
  const past = all.filter(({ at }) => compareAddresses(at, moment.at) <= 0);
  const inherited = past.flatMap((each) => Object.keys(each.do.set));
  return all.filter((each) => !past.includes(each) && inherited.some((name) => name in each.do.set));
}

function join(id: NodeId, siblings: readonly NodeSpec[], moment: Moment): Change {
  const { scenario, interventions } = moment;
  const [known, past] = [networkAfter(scenario, interventions), listPast(moment)];
  if (partOfInstance(id, scenario) === id) throw new InputError('scenario.duplicate', { path: 'id', found: shown(id) });
  const grown = grownDesign(moment, [...known.nodes.slice(scenario.topology.nodes.length), { id, label: id }]);
  const { drawn: _drawn, ...node } = grown.topology.nodes.find((each) => each.id === id)!;
  const ids = [id, ...known.nodes.map((each) => each.id)];
  const inRun = (name: NodeId): NodeId[] =>
    [retargetNode(name, [grown, scenario])].filter((each) => ids.includes(each));
  const links = grown.topology.links.flatMap((link): LinkSpec[] => {
    const [from, to] = link.ends.includes(id) ? link.ends.flatMap(inRun) : [];
    return from && to ? [{ ...link, ends: [from, to] }] : [];
  });
  // The settings of a single instance, such as a slow one, are not its part's.
  const countSettings = (sibling: NodeSpec): number =>
    past.filter((each) => each.do.kind === 'configure' && each.do.node === sibling.id).length;
  const designed = (sibling: NodeSpec): boolean => scenario.topology.nodes.includes(sibling);
  const like = siblings.filter(designed).sort((a, b) => countSettings(a) - countSettings(b))[0] ?? siblings[0]!;
  const near = siblings.filter(({ region }) => region === node.region);
  const ofLinks = links.flatMap((link): FollowUp[] => {
    const far = otherEnd(link, id);
    const later = interventions.find(
      (each) => !past.includes(each) && memberChangesIn(each.do).some(({ copy }) => copy?.id === far),
    );
    if (later) return [{ at: later.at, do: { kind: 'add-link', link } }];
    const models = known.links.filter(
      (each) => each.ends.includes(far) && near.some((sibling) => sibling.id === otherEnd(each, far)),
    );
    return inheritCut(
      link,
      far,
      models.map((each) => each.id),
      moment,
    );
  });
  return {
    changes: [{ kind: 'add-node', node, like: like.id }, ...links.map((link) => ({ kind: 'add-link', link }) as const)],
    followUps: [...ofLinks, ...followSettings(id, like.id, moment), ...shareEvents(node, links, grown, moment)],
  };
}

/** A consumer keeps as many workers busy as it has partitions, and that depends on the size of its group. */
function resizeWorkers(before: Moment, after: Moment): FollowUp[] {
  const { scenario, registry } = before;
  const { parts } = expandShort(scenario.source!.document, registry);
  const [old, now] = [before, after].map((moment) => {
    const staying = listStaying(moment);
    const resized = parts.map((part) =>
      part.consumes?.length && !part.spare
        ? { ...part, settings: { ...part.settings, count: instancesIn(staying, part.name, scenario).length } }
        : part,
    );
    const system = compose(resized);
    return new Map(
      'problems' in system ? [] : system.processes.map(({ config }) => [config['part'], config['workers']]),
    );
  });
  const isSetByEvent = (node: NodeId): boolean =>
    listPast({ ...before, interventions: scenario.interventions }).some(
      ({ do: action }) => action.kind === 'configure' && action.node === node && 'workers' in action.set,
    );
  return listStaying(after).flatMap(({ id: node }): FollowUp[] => {
    const part = partOfInstance(node, scenario);
    const workers = now!.get(part);
    return !isSetByEvent(node) && workers && workers !== old!.get(part)
      ? [{ do: { kind: 'configure', node, process: 'service', set: { workers } } }]
      : [];
  });
}

/**
 * Names and links the copies that an action asks for.
 * @throws InputError if a part cannot change its instances during the run, or would have none left
 */
export function changeInstances(action: Intervention, start: Moment): { do: Intervention; followUps: FollowUp[] } {
  const { scenario, registry, at } = start;
  const appearanceOf = (name: string) => registry.find(({ protocol }) => protocol.name === name)?.view;
  const done = { do: { kind: 'redraw' as const, changes: [] as NetworkChange[] }, followUps: [] as FollowUp[] };
  const now = (): Moment => ({
    ...start,
    interventions: [...start.interventions, ...withFollowUps({ id: '', at, ...done })],
  });
  for (const { member, copy } of memberChangesIn(action)) {
    const part = partOfInstance(member, scenario);
    const siblings = instancesIn(listStaying(now()), part, scenario).filter(({ id }) => copy ?? id !== member);
    if (!joinsLive(part, scenario, appearanceOf)) throw new InputError('scenario.fixed-instances', { name: part });
    if (siblings.length === 0) throw new InputError('scenario.last-instance', { name: part });
    const used = highestNumber(instancesIn(networkAfter(scenario, now().interventions).nodes, part, scenario), part);
    const { changes, followUps }: Change = copy
      ? join(`${part}-${Math.max(used + 1, highestNumber([copy], part))}`, siblings, now())
      : { changes: [{ kind: 'remove-node', node: member, leaves: true }], followUps: [] };
    done.do.changes.push(...changes);
    done.followUps.push(...followUps);
  }
  return { ...done, followUps: [...done.followUps, ...resizeWorkers(start, now())] };
}

/**
 * A change of instances with its follow-ups, as it is in an edited design. Empty if it has no place there.
 * @param interventions those of the new run so far
 */
export function changeInstancesAgain(
  one: AddressedIntervention,
  interventions: Interventions,
  designs: Designs,
  registry: Registry,
): AddressedIntervention[] {
  const [before, scenario] = designs;
  const has = (node: NodeId): boolean => networkAfter(scenario, interventions).nodes.some(({ id }) => id === node);
  const changes = memberChangesIn(one.do).map(({ member, copy }): NetworkChange | null => {
    const [id, like] = [
      retargetNode(copy?.id ?? member, designs),
      retargetPart(partOfInstance(member, before), designs),
    ];
    if (!copy) return has(id) ? { kind: 'remove-node', node: id, leaves: true } : null;
    return like === undefined || has(id) ? null : { kind: 'add-node', node: copy, like };
  });
  if (!changes.every((change) => change !== null)) return [];
  try {
    return withFollowUps({
      ...one,
      ...changeInstances({ kind: 'redraw', changes }, { scenario, registry, interventions, at: one.at }),
    });
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/** @throws InputError if other settings leave no place for a change of instances that a user has made */
export function withInstancesAgain(all: Interventions, designs: Designs, registry: Registry): Interventions {
  const isScripted = ({ id }: AddressedIntervention): boolean => designs[1].interventions.some((own) => own.id === id);
  const moved = all.filter((each) => !isScripted(each) && changesInstances(each.do, designs[0]));
  if (moved.length === 0) return all;
  const interventions = all.filter(isScripted);
  for (const each of all.filter((one) => !isScripted(one) && !isFollowUp(one))) {
    const again = moved.includes(each) ? changeInstancesAgain(each, interventions, designs, registry) : [each];
    if (again.length === 0) throw new InputError('settings.instances');
    interventions.push(...again);
  }
  return interventions.sort((a, b) => compareAddresses(a.at, b.at));
}
