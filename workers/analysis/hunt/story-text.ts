/** Puts the steps and faults of a failure's story into words. */
import type { NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import { originalPacketId, type PacketId } from '../../core/model/packet.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isObject, hasSameJsonText, type Json, type JsonObject } from '../../core/util/json.ts';
import { filled } from '../../io/text/input-error.ts';
import { kindOf } from './steps.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

const MESSAGE_MAX = 160;
const STATE_MAX = 320;
const CHANGES_MAX = 8;
const VALUE_MAX = 32;

/** An event, the role that its process has taken in it, and the process's state before it, or before its crash. */
export type ReplayedEvent = TapeEvent & {
  readonly becomes: string | null;
  readonly before: Json | undefined;
  /** The step's own feature (`coverage.ts`); null if the event is no step, or a step of the clients' protocol. */
  readonly feature: string | null;
  /** Whether a timer of the process was running before the step, and is after it. */
  readonly hadTimer: boolean;
  readonly hasTimer: boolean;
};

/** Translates a phrase of the story, and fills its slots. */
export type Say = (key: keyof typeof en, args?: NoteArgs) => string;

export function sayIn(language: keyof InEachLanguage): Say {
  return (key, args = {}) => filled({ en, zh }[language][key], args);
}

const shorten = (text: string, most = MESSAGE_MAX): string => (text.length > most ? `${text.slice(0, most)}…` : text);
const milliseconds = (time: Nanoseconds): string => `${Number((time / MILLISECOND).toPrecision(3))} ms`;
export const sendsOf = ({ effects }: TapeEvent) => effects.filter((effect) => effect.kind === 'send');

/** The note with which a client ends an operation. */
export function answerIn({ effects }: TapeEvent) {
  return effects.filter((effect) => effect.kind === 'note').find(({ key }) => /^client\.(ok|fail|info)$/.test(key));
}

/** A list of records by the first number that all of them have, with equal neighbours counted: `[term 1×4, 3]`. */
function recordsText(list: readonly Json[]): string | null {
  if (list.length === 0 || !list.every(isObject)) return null;
  const field = Object.keys(list[0]!).find((name) => list.every((record) => typeof record[name] === 'number'));
  if (field === undefined) return null;
  const runs: { readonly value: Json; count: number }[] = [];
  for (const { [field]: value = null } of list) {
    if (runs.at(-1)?.value === value) runs.at(-1)!.count++;
    else runs.push({ value, count: 1 });
  }
  return `[${field} ${runs.map(({ value, count }) => `${valueText(value)}${count > 1 ? `×${count}` : ''}`).join(', ')}]`;
}

function valueText(value: Json): string {
  if (Array.isArray(value)) return recordsText(value) ?? `[${value.map(valueText).join(', ')}]`;
  if (!isObject(value)) return typeof value === 'string' ? value : JSON.stringify(value);
  const fields = Object.entries(value).filter(([, part]) => part !== null);
  return `{${fields.map(([name, part]) => `${name}: ${valueText(part)}`).join(', ')}}`;
}

/** A long list is shown by its length, and any other long value by its beginning. */
function shortValueText(value: Json, say: Say): string {
  const text = valueText(value);
  const isLongList = text.length > VALUE_MAX && Array.isArray(value);
  return isLongList ? say('story.items', { count: value.length }) : shorten(text, VALUE_MAX);
}

/** `Vote {term: 2}` */
function messageText(message: Json): string {
  if (!isObject(message)) return shorten(valueText(message));
  const kind = kindOf(message);
  const fields = Object.entries(message).filter(([name, value]) => !(value === kind && /^(kind|type)$/.test(name)));
  return shorten(kind && fields.length === 0 ? kind : `${kind} ${valueText(Object.fromEntries(fields))}`.trim());
}

/** `term 2, role leader, log [term 1×4, 2]`: plain values, then lists, then objects. */
export function stateText(state: JsonObject, say: Say): string {
  const rankOf = (value: Json): number => (isObject(value) ? 2 : Array.isArray(value) ? 1 : 0);
  const sorted = Object.entries(state).sort(([, a], [, b]) => rankOf(a) - rankOf(b));
  const fields = sorted.flatMap(([name, value]) => {
    const text = value === null ? null : shortValueText(value, say);
    return text === null || text === '[]' || text === '{}' ? [] : `${name} ${text}`;
  });
  return shorten(fields.join(', '), STATE_MAX);
}

/** A node, with those of its numbers that are ahead of the message's: `n3 (term 2)` shows that a message of term 1 is old. */
function receiverText({ node, before }: ReplayedEvent, message: Json): string {
  if (!isObject(before) || !isObject(message)) return node!;
  const ahead = Object.entries(before).flatMap(([field, own]) => {
    const sent = message[field];
    return typeof own === 'number' && typeof sent === 'number' && own > sent ? `${field} ${own}` : [];
  });
  return ahead.length > 0 ? `${node} (${ahead.join(', ')})` : node!;
}

function inputText(event: ReplayedEvent, say: Say): string {
  const { input, node } = event;
  switch (input.kind) {
    case 'receive': {
      const { message, from } = input;
      return say('story.receives', { node: receiverText(event, message), message: messageText(message), from });
    }
    case 'timer':
      return say('story.timer', { node, timer: input.timer });
    case 'start':
      return say(input.reason === 'boot' ? 'story.starts' : 'story.starts-again', { node });
    case 'request':
      return say('story.is-asked', { node, message: messageText(input.request) });
    case 'told':
      return say('story.handles', { node, message: messageText(input.data) });
    case 'link':
      return say(input.up ? 'story.link-up' : 'story.link-down', { node, link: input.link });
    default:
      return `${node} ${input.kind}`;
  }
}

type Change = { readonly field: string; readonly was: Json; readonly now: Json };

function changedFields(before: JsonObject, state: JsonObject): readonly Change[] {
  return Object.entries(state)
    .map(([field, now]) => ({ field, was: before[field] ?? null, now }))
    .filter(({ was, now }) => !hasSameJsonText(was, now));
}

/** Narrows the change of an object to its only changed entry: `match.n2`. */
function narrowed(change: Change): Change {
  const { field, was, now } = change;
  const [only, ...others] = isObject(was) && isObject(now) ? changedFields(was, now) : [];
  return only && others.length === 0 ? narrowed({ ...only, field: `${field}.${only.field}` }) : change;
}

/** Narrows the change of a large object to the entries that differ. */
function differing(change: Change): Change {
  const { field, was, now } = change;
  if (!isObject(was) || !isObject(now) || valueText(now).length <= VALUE_MAX) return change;
  const entries = changedFields(was, now);
  const side = (which: 'was' | 'now'): Json => Object.fromEntries(entries.map((entry) => [entry.field, entry[which]]));
  return entries.length === 0 ? change : { field, was: side('was'), now: side('now') };
}

/** The fields that a step has changed. */
function changesText({ before, state, becomes }: ReplayedEvent, say: Say): readonly string[] {
  if (!isObject(before) || !isObject(state)) return [];
  // The new role is already reported.
  const others = changedFields(before, state).filter(({ now }) => becomes === null || now !== becomes);
  const changes = others
    .map(narrowed)
    .map(differing)
    .map(({ field, was, now }) => {
      const [old, fresh] = [shortValueText(was, say), shortValueText(now, say)];
      return old === fresh ? say('story.changed', { field }) : `${field} ${old} → ${fresh}`;
    });
  const shown = changes.length > CHANGES_MAX ? [...changes.slice(0, CHANGES_MAX), '…'] : changes;
  return shown.length > 0 ? [shown.join(', ')] : [];
}

/** A single message is shown in full; several only by their kinds. */
function sentText(event: TapeEvent, say: Say): readonly string[] {
  const sends = sendsOf(event);
  const whole = [...new Set(sends.map(({ message }) => messageText(message)))];
  const kinds = [...new Set(sends.map(({ message }) => kindOf(message) || say('story.a-message')))];
  const to = [...new Set(sends.map((send) => send.to))];
  return sends.length > 0 ? [say('story.sends', { message: whole.length === 1 ? whole : kinds, to })] : [];
}

function repliesText({ effects }: TapeEvent, say: Say): readonly string[] {
  return effects.flatMap((effect) => {
    const { request, answer } = effect.kind === 'tell' && isObject(effect.data) ? effect.data : {};
    if (!isObject(request) || !answer) return [];
    const fields = ['client', 'op', 'key'].map((field) => [field, valueText(request[field] ?? null)]);
    return say('story.answers', { ...Object.fromEntries(fields), message: messageText(answer) });
  });
}

export function stepText(event: ReplayedEvent, say: Say): string {
  const outcome = answerIn(event);
  if (outcome) {
    const key = `story.${outcome.key}` as 'story.client.ok' | 'story.client.fail' | 'story.client.info';
    return say(key, { ...outcome.args, node: event.node });
  }
  return [
    inputText(event, say),
    ...(event.becomes ? [say('story.becomes', { role: event.becomes })] : []),
    ...changesText(event, say),
    ...(event.effects.some(({ kind }) => kind === 'persist') ? [say('story.writes')] : []),
    ...(event.hadTimer && !event.hasTimer && event.input.kind !== 'timer' ? [say('story.no-timer')] : []),
    ...sentText(event, say),
    ...repliesText(event, say).slice(0, 2),
  ].join(say('story.and'));
}

const packetFaultKinds = ['delay', 'drop', 'duplicate', 'hold', 'release'] as const;

type PacketFault = Extract<Intervention, { readonly kind: (typeof packetFaultKinds)[number] }>;

export const isPacketFault = (action: Intervention | null): action is PacketFault =>
  packetFaultKinds.some((kind) => kind === action?.kind);

function packetText(id: PacketId, events: readonly TapeEvent[], say: Say): string {
  for (const event of events) {
    const sent = sendsOf(event).find(({ packet }) => packet === id || packet === originalPacketId(id));
    if (!sent) continue;
    const args = { message: messageText(sent.message), from: event.node, to: sent.to };
    return say(sent.packet === id ? 'story.packet' : 'story.copy', args);
  }
  return say('story.unknown-packet', { id });
}

/** @param events the run, in which a packet's message is looked up */
export function faultText(action: Intervention, events: readonly TapeEvent[], say: Say): string {
  if (isPacketFault(action)) {
    const packet = packetText(action.packet, events, say);
    if (action.kind === 'delay') return say('story.delayed-by', { by: milliseconds(action.by), packet });
    return say('story.packet-fault', { fault: say(`story.${action.kind}`), packet });
  }
  switch (action.kind) {
    case 'crash':
      return say(action.disk === 'lost' ? 'story.crash-disk-lost' : 'story.crash', { node: action.node });
    case 'restart':
    case 'pause':
    case 'resume':
      return say(`story.${action.kind}`, { node: action.node });
    case 'cut':
    case 'partition': {
      const cuts = action.kind === 'cut' ? [action] : action.cuts;
      const links = cuts.map(({ link, from }) => (from ? say('story.one-way', { link, from }) : link));
      return say('story.cut', { links });
    }
    case 'restore':
      return say('story.repaired', { links: action.link });
    case 'heal':
      return say('story.repaired', { links: action.links });
    case 'set-link': {
      const { latency, ...others } = action.set;
      if (latency === undefined) return say('story.link-set', { link: action.link, values: messageText(others) });
      return say('story.latency', { link: action.link, latency: milliseconds(latency) });
    }
    default:
      return messageText(action);
  }
}

/** `messages: 5 delayed, 2 lost` */
export function countsText(faults: readonly PacketFault[], say: Say): string {
  const counts = [...new Set(faults.map(({ kind }) => kind))].map((kind) => {
    const count = faults.filter((fault) => fault.kind === kind).length;
    return say('story.packet-count', { count, fault: say(`story.${kind}`) });
  });
  return say('story.packet-faults', { counts });
}
