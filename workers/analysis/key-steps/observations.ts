/** Reads from a run what a key step can be about: notes, actions, automatic restarts, losses and failed checks. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { World } from '../../core/kernel/world.ts';
import type { NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { otherEnd, type LinkDirection, type LinkId, type NodeId } from '../../core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { memberChangesIn } from '../../core/model/members.ts';
import { writeSettings } from '../runs/changed-settings.ts';

const NAME_MAX = 40;

/** A note, or something else in the shape of a note, whose key begins with its source: `action.crash`. */
export type Observation = {
  readonly source: 'note' | 'action' | 'lost' | 'check' | 'supervise';
  readonly key: string;
  readonly args: NoteArgs;
  readonly event: TapeEvent;
};

/** The smaller side, if these links were all that joined two halves of the network, and those are not two single nodes. */
function sideCutOff(cut: readonly LinkId[], { links }: World): NodeId[] | null {
  const present = links.filter(({ removed }) => !removed);
  const cutEnds = present.filter(({ spec }) => cut.includes(spec.id)).map(({ spec }) => spec.ends);
  const working = present.filter((link) => link.cut.includes(null)).map(({ spec }) => spec.ends);
  // The nodes that each end of one cut link still reaches.
  const sides = (cutEnds[0] ?? []).map((end) => {
    const side = new Set([end]);
    for (const node of side) for (const pair of working) if (pair.includes(node)) side.add(pair[0]).add(pair[1]);
    return [...side];
  });
  const parted = sides.filter((side) => cutEnds.every(([a, b]) => side.includes(a) !== side.includes(b)));
  const [smaller = null, larger] = parted.sort((a, b) => a.length - b.length);
  return larger?.length === 1 ? null : smaller;
}

/** The one changed value that a sentence names, in the unit of that sentence. */
function linkChange({ loss, latency, cost, bandwidth }: Partial<LinkDirection>): NoteArgs {
  if (typeof loss === 'number') return { form: 'loss', value: loss * 100 };
  if (latency !== undefined) return { form: 'latency', value: latency / MILLISECOND };
  if (bandwidth) return { form: 'bandwidth', value: bandwidth / 1000 };
  return cost === undefined ? {} : { form: 'cost', value: cost };
}

/** A link, or one of its directions: `u → x`. */
function nameWay({ link, from }: { link: LinkId; from?: NodeId }, { nodes, links }: World): string {
  if (from === undefined) return link;
  const ends = [from, otherEnd(links.findLast(({ spec }) => spec.id === link)!.spec, from)];
  const specs = ends.map((end) => nodes.find(({ spec }) => spec.id === end)!.spec);
  return specs.map(({ name, label }) => name ?? label).join(' → ');
}

const textFields = (action: Intervention) =>
  Object.fromEntries(Object.entries(action).filter(([, value]) => typeof value === 'string')) as NoteArgs;

function actionArgs(action: Intervention, { effects }: TapeEvent, world: World): NoteArgs {
  switch (action.kind) {
    case 'partition': {
      const link = action.cuts.map((cut) => cut.link);
      const side = sideCutOff(link, world);
      return side ? { link, side, form: 'split' } : { link };
    }
    case 'heal':
      return { link: effects.flatMap((each) => (each.kind === 'link' ? each.link : [])) };
    case 'cut':
      return action.from === undefined ? textFields(action) : { ...action, form: 'one-way' };
    case 'crash':
      return { node: action.node, form: action.disk ?? null };
    case 'set-link':
      return { link: action.link, way: nameWay(action, world), ...linkChange(action.set) };
    case 'configure': {
      const declared = world.processes.find(({ name }) => name === action.process)?.entry.settings;
      return { node: action.node ?? action.process, set: writeSettings(action.set, declared) };
    }
    default:
      return textFields(action);
  }
}

/** A message by its kind and its number: `Ack 5`. */
function messageName(message: Json): string | null {
  const fields: JsonObject = isObject(message) ? message : { kind: message };
  const { type, kind = type, number, body } = fields;
  if (typeof kind !== 'string') return isObject(body) ? messageName(body) : null;
  return kind.slice(0, NAME_MAX) + (typeof number === 'number' ? ` ${number}` : '');
}

function listActions(event: TapeEvent, world: World): Observation[] {
  if (event.input.kind !== 'intervention' || !event.input.applied) return [];
  const action = event.input.intervention.do;
  if (action.kind === 'heal' && event.effects.length === 0) return [];
  const members = memberChangesIn(action);
  const observe = (kind: string, args: NoteArgs): Observation => ({
    source: 'action',
    key: `action.${kind}`,
    args,
    event,
  });
  if (members.length === 0) return [observe(action.kind, actionArgs(action, event, world))];
  return members.map(({ member, copy }) => observe(copy ? 'join' : 'leave', { node: copy?.id ?? member }));
}

/** @param notes the keys of the notes to list; by default all */
export function observationsOf(event: TapeEvent, { world }: Kernel, notes?: readonly string[]): Observation[] {
  const { input, effects, node } = event;
  const found = listActions(event, world);
  if (input.kind === 'exit' && effects.some(({ kind }) => kind === 'removed-node')) {
    found.push({ source: 'action', key: 'action.remove-node', args: { node }, event });
  }
  if (input.kind === 'supervise' && effects.length > 0) {
    found.push({ source: 'supervise', key: `supervise.${input.action}`, args: { node }, event });
  }
  // What was still under way to a removed node is lost with it, and no event of its own.
  if (input.kind === 'drop' && !world.nodes[world.nodeIndices.get(input.to) ?? -1]?.removed) {
    const { source, message, process } = world.lastDropped!.packet;
    const way = { from: world.nodes[source]!.spec.id, to: input.to, link: input.link ?? null };
    const args = { node, ...way, message: messageName(message) ?? process, form: process };
    found.push({ source: 'lost', key: `lost.${input.reason}`, args, event });
  }
  if (input.kind === 'resume') found.push({ source: 'action', key: 'action.resume', args: { node }, event });
  // To its sender, a message at a paused node is as good as lost.
  if (input.kind === 'wait' && input.what === 'message') {
    found.push({ source: 'lost', key: 'lost.paused', args: { node }, event });
  }
  for (const effect of effects) {
    if (effect.kind !== 'note' || notes?.includes(effect.key) === false) continue;
    found.push({ source: 'note', key: effect.key, args: { node, ...effect.args }, event });
  }
  for (const failures of [world.losses, world.violations]) {
    const first = failures.findLastIndex((failure) => failure.event < event.event) + 1;
    for (const { invariant, args } of failures.slice(first)) {
      found.push({ source: 'check', key: `check.${invariant}`, args: { ...args, invariant }, event });
    }
  }
  return found;
}
