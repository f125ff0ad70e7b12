/** What a protocol declares about nodes that join and leave, and the settings that follow from it. */
import { isObject, listIn, sortedEntries, type Json, type JsonObject } from '../util/json.ts';
import { inOrder, type AddressedIntervention, type Intervention } from './intervention.ts';
import type { Drawing } from './placement.ts';
import type { NodeKind } from './presentation/appearance.ts';
import type { NodeId, NodeSpec, Topology } from './topology.ts';
import type { Scenario } from './scenario.ts';

/** A node joins `by-itself` as a router does, `live` once the others are told, or only by a `restart` of the run. */
export type Joining = 'by-itself' | 'live' | 'restart';

export type Members = {
  /** The kinds of node that can be copied, by `ProcessView.glyph`. "Add a server" takes the first that the run has. */
  readonly kinds: { readonly [glyph: string]: Joining };
  /** The kind whose nodes all talk to each other. */
  readonly cluster?: string;
  /**
   * The settings that list nodes. Each names the settings with a value for each of those nodes, and what a node beyond
   * their end gets (null: the last value).
   */
  readonly lists?: { readonly [nodes: string]: JsonObject };
  /** The settings whose items list nodes, each with the field that does. */
  readonly nestedLists?: readonly (readonly [setting: string, field: string])[];
  /** The instances of a system whose number cannot change during a run, whatever their kind. */
  readonly fixed?: readonly Json[];
  /** The nodes that do no work at the beginning. */
  readonly spares?: readonly Json[];
};

/** The nodes that were told to join and to leave during the run, in that order. */
export type Roster = { readonly joined: readonly NodeId[]; readonly dismissed: readonly NodeId[] };

export const emptyRoster: Roster = { joined: [], dismissed: [] };

export const isDismissed = ({ roster = emptyRoster }, node: NodeId): boolean => roster.dismissed.includes(node);

/** The kind of a node for which no protocol declares one. */
export const plainNode: NodeKind = { name: 'stage.node', outline: 'circle' };

/** The kind whose setting lists a node, or else the kind without a setting. */
export function findKind(node: NodeId, config: JsonObject, kinds: readonly NodeKind[]): NodeKind | undefined {
  const lists = (name: string): boolean => config[name] === node || listIn(config[name]).includes(node);
  return kinds.find(({ setting = [] }) => [setting].flat().some(lists)) ?? kinds.find(({ setting }) => !setting);
}

/** The settings that change when a member gets a copy, or without `copy`, when it is struck from the lists. */
export function relisted(config: JsonObject, members: Members | undefined, member: NodeId, copy?: NodeId): JsonObject {
  const set: { [name: string]: Json } = {};
  for (const [name, perNode] of sortedEntries(members?.lists)) {
    const nodes = listIn(config[name]);
    const place = nodes.indexOf(member);
    if (place < 0 || nodes.includes(copy ?? null)) continue;
    set[name] = copy === undefined ? nodes.toSpliced(place, 1) : [...nodes, copy];
    for (const [setting, usual] of sortedEntries(perNode)) {
      const given = listIn(config[setting]);
      if (place >= given.length) continue;
      const values = nodes.map((_node, at) => given[at] ?? usual ?? given.at(-1)!);
      set[setting] = copy === undefined ? values.toSpliced(place, 1) : [...values, given[place]!];
    }
  }
  for (const [name, field] of members?.nestedLists ?? []) {
    const items = listIn(config[name]).filter(isObject);
    const changes = items.map((item) => relisted(item, { kinds: {}, lists: { [field]: {} } }, member, copy));
    if (changes.some((change) => field in change)) set[name] = items.map((item, at) => ({ ...item, ...changes[at] }));
  }
  return set;
}

export function changesIn(action: Intervention): readonly Intervention[] {
  return action.kind === 'redraw' ? action.changes : [action];
}

/** The members that an edit copies or dismisses. */
export function memberChangesIn(action: Intervention | Drawing): { member: NodeId; copy?: NodeSpec }[] {
  if (action.kind === 'redraw') return action.changes.flatMap(memberChangesIn);
  if (action.kind === 'add-node' && action.like !== undefined) return [{ member: action.like, copy: action.node }];
  return action.kind === 'remove-node' && action.leaves ? [{ member: action.node }] : [];
}

export const isSystem = ({ source }: Scenario): boolean => source?.document['parts'] !== undefined;

export const changesInstances = (action: Intervention, scenario: Scenario): boolean =>
  isSystem(scenario) && memberChangesIn(action).length > 0;

export const dependsOnDesign = (each: AddressedIntervention, scenario: Scenario): boolean =>
  each.target ? isSystem(scenario) : changesInstances(each.do, scenario);

/** The node from which these interventions have copied a node, directly or not; otherwise the node itself. */
export function originalOf(node: NodeId, interventions: readonly AddressedIntervention[]): NodeId {
  const changes = interventions.flatMap((each) => memberChangesIn(each.do));
  return changes.reduceRight((id, { member, copy }) => (copy?.id === id ? member : id), node);
}

/** A network with the nodes and links that these changes add. */
export function withAdded({ nodes, links }: Topology, changes: readonly Intervention[]): Topology {
  return {
    nodes: [...nodes, ...changes.flatMap((change) => (change.kind === 'add-node' ? change.node : []))],
    links: [...links, ...changes.flatMap((change) => (change.kind === 'add-link' ? change.link : []))],
  };
}

/** A design with these interventions up to `time` as its past, and with the nodes and links that they add. */
export function designAfter(scenario: Scenario, all: readonly AddressedIntervention[], time = Infinity): Scenario {
  const interventions = inOrder(all.filter(({ at }) => at.time <= time));
  const changes = interventions.flatMap((each) => changesIn(each.do));
  return { ...scenario, interventions, topology: withAdded(scenario.topology, changes) };
}

/** Every node and link that a run has at some time. */
export const wholeTopology = (scenario: Scenario, all = scenario.interventions): Topology =>
  designAfter(scenario, all).topology;
