/** Finds the nodes and links of one design in another, so that both can suffer the same fault. */
import { isObject, type JsonObject } from '../util/json.ts';
import type { AddressedIntervention, Cut, Intervention } from './intervention.ts';
import type { Scenario } from './scenario.ts';
import type { LinkId, LinkSpec, NodeId } from './topology.ts';
import { isSameJson } from '../util/canonical.ts';
import { lookUp } from '../util/names.ts';

/** The new ids of nodes and links whose old ids others may have now. What is removed has the empty id. */
export type Renumbered = { readonly [id: string]: string };

export type Designs = readonly [from: Scenario, to: Scenario, renumbered?: Renumbered | undefined];

function partsOf({ source }: Pick<Scenario, 'source'>) {
  const parts = source?.document['parts'];
  return isObject(parts) ? parts : {};
}

/** What is renamed has the same definition under a new name. */
function findNewName(name: string, before: JsonObject, after: JsonObject): string | undefined {
  if (Object.hasOwn(after, name)) return name;
  return Object.keys(after)
    .sort()
    .find((other) => !Object.hasOwn(before, other) && isSameJson(before[name], after[other]));
}

/** A part's name in the other design. */
export function retargetPart(name: string, [from, to]: Designs): string | undefined {
  return findNewName(name, partsOf(from), partsOf(to));
}

function endpointsOf(name: string, scenario: Scenario): JsonObject {
  const part = partsOf(scenario)[name];
  return isObject(part) && isObject(part['endpoints']) ? part['endpoints'] : {};
}

/** A group of work is named after a part, or after an endpoint, as in `api/buy`. */
export function retargetGroup(group: string, designs: Designs): string {
  const [own = '', ...path] = group.split('/');
  const [part, endpoint] = [retargetPart(own, designs) ?? own, path.join('/')];
  if (path.length === 0) return part;
  return `${part}/${findNewName(endpoint, endpointsOf(own, designs[0]), endpointsOf(part, designs[1])) ?? endpoint}`;
}

/** The instances of `api` are `api-1`, or `api-1-2` in a shard, and a single one is `api`. */
export function partOfInstance(node: NodeId, scenario: Pick<Scenario, 'source'>): string {
  const parts = partsOf(scenario);
  const names = [node, node.replace(/-\d+$/, ''), node.replace(/-\d+-\d+$/, '')];
  return names.find((name) => Object.hasOwn(parts, name)) ?? node;
}

/** The same instance of the same part. A node without a counterpart keeps its id. */
export function retargetNode(node: NodeId, designs: Designs): NodeId {
  const given = lookUp(designs[2] ?? {}, node);
  if (given !== undefined) return given;
  const own = partOfInstance(node, designs[0]);
  const part = retargetPart(own, designs);
  if (part === undefined) return node;
  const suffix = node.slice(own.length);
  const ids = suffix === '' || suffix === '-1' ? [part, `${part}-1`] : [part + suffix];
  return ids.find((id) => designs[1].topology.nodes.some((each) => each.id === id)) ?? node;
}

const findLink = (link: LinkId, { topology }: Scenario): LinkSpec | undefined =>
  topology.links.find(({ id }) => id === link);

const areSameEnds = (a: readonly string[], b: readonly string[]): boolean => isSameJson(a.toSorted(), b.toSorted());

export function retargetLink(link: LinkId, designs: Designs): LinkId {
  const [from, to, renumbered = {}] = designs;
  const given = lookUp(renumbered, link) ?? findLink(link, to)?.id;
  if (given !== undefined) return given;
  const ends = findLink(link, from)?.ends.map((end) => retargetNode(end, designs)) ?? [];
  return to.topology.links.find((each) => areSameEnds(each.ends, ends))?.id ?? link;
}

/** The sides of a border on which a node can stand, by the other design's names. */
function sidesOf(node: NodeId, designs: Designs) {
  const [from] = designs;
  return {
    instance: `node ${retargetNode(node, designs)}`,
    part: `part ${retargetPart(partOfInstance(node, from), designs) ?? node}`,
    region: from.topology.nodes.find(({ id }) => id === node)?.region ?? '',
  };
}

const borderBetween = (a: string, b: string): string => JSON.stringify([a, b].sort());

/** The borders that a link crosses. */
function bordersOf({ ends }: LinkSpec, designs: Designs): string[] {
  const a = sidesOf(ends[0], designs);
  const b = sidesOf(ends[1], designs);
  const borders = [borderBetween(a.part, b.part), borderBetween(a.instance, b.part), borderBetween(a.part, b.instance)];
  if (a.region !== b.region) borders.push(borderBetween(a.region, b.region));
  return borders;
}

function retargetFields<Target extends JsonObject>(target: Target, designs: Designs): Target {
  const entries = ['link', 'node', 'from', 'to'].flatMap((key) => {
    const id = target[key];
    return typeof id === 'string' ? [[key, (key === 'link' ? retargetLink : retargetNode)(id, designs)]] : [];
  });
  return { ...target, ...Object.fromEntries(entries) };
}

/** A border whose links were all cut stays closed, however many instances stand at it now. */
function retargetCuts(cuts: readonly Cut[], designs: Designs): readonly Cut[] {
  const [from, to] = designs;
  const severed = new Set(cuts.flatMap((cut) => (cut.from === undefined ? cut.link : [])));
  const intact = from.topology.links.filter(({ id }) => !severed.has(id));
  const openBorders = new Set(intact.flatMap((link) => bordersOf(link, designs)));
  const closedBorders = new Set<string>();
  const newLinks = to.topology.links.map((link) => ({ id: link.id, borders: bordersOf(link, [to, to]) }));
  const moved = new Map<LinkId, Cut>();
  for (const cut of cuts) {
    const link = findLink(cut.link, from);
    for (const border of link ? bordersOf(link, designs) : []) {
      if (openBorders.has(border) || closedBorders.has(border)) continue;
      closedBorders.add(border);
      const across = newLinks.filter(({ borders }) => borders.includes(border));
      for (const { id } of across) moved.set(id, { ...cut, link: id });
    }
    const counterpart = retargetFields(cut, designs);
    const isGone = link && !findLink(counterpart.link, to);
    if (!isGone) moved.set(counterpart.link, counterpart);
  }
  return moved.size > 0 ? [...moved.values()] : cuts.map((cut) => retargetFields(cut, designs));
}

const outlineOf = (scenario: Scenario) =>
  scenario.source?.document['parts'] ? [partsOf(scenario), scenario.topology.nodes.map(({ id }) => id)] : null;

/** An action on one design, as an action on the other. A target that is gone keeps its id, so validation finds it. */
export function retarget(action: Intervention, designs: Designs): Intervention {
  if (isSameJson(outlineOf(designs[0]), outlineOf(designs[1]))) return action;
  if (action.kind === 'partition') return { ...action, cuts: retargetCuts(action.cuts, designs) };
  if (action.kind !== 'heal') return retargetFields(action, designs);
  const cuts = action.links.map((link) => ({ link }));
  return { ...action, links: retargetCuts(cuts, designs).map(({ link }) => link) };
}

export function serversIn(region: string, scenario: Scenario): NodeId[] {
  return scenario.topology.nodes.flatMap((node) => {
    const part = partsOf(scenario)[partOfInstance(node.id, scenario)];
    return node.region === region && (isObject(part) ? part['is'] : part) !== 'clients' ? node.id : [];
  });
}

/**
 * One of `all` interventions, as those that stand for it in the other design. What hits all servers of a region at once
 * is a fault of that region, and hits the servers that are there now.
 */
export function retargetAmong(
  one: AddressedIntervention,
  all: readonly AddressedIntervention[],
  designs: Designs,
): AddressedIntervention[] {
  const { id, at, do: action } = one;
  const moved = [{ ...one, do: retarget(action, designs) }];
  if (action.kind !== 'crash' && action.kind !== 'restart') return moved;
  const region = designs[0].topology.nodes.find((node) => node.id === action.node)?.region;
  const [before = [], after = []] = region ? [designs[0], designs[1]].map((design) => serversIn(region, design)) : [];
  const isHit = (node: NodeId) =>
    all.some((each) => each.at.time === at.time && isSameJson(each.do, { ...action, node }));
  const isOfRegion = before.length > 1 && before.includes(action.node) && before.every(isHit);
  if (!isOfRegion || after.length === 0) return moved;
  // The last intervention also takes the servers that the region has gained.
  const index = before.indexOf(action.node);
  const nodes = after.slice(index, action.node === before.at(-1) ? undefined : index + 1);
  return nodes.map((node, more) => ({
    id: more === 0 ? id : `${id}.${more}`,
    at: { ...at, order: at.order + more },
    do: { ...action, node },
  }));
}
