/** The words of a failure's story. In English, for the command line. */
import type { TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import type { PacketId } from '../../core/model/packet.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { kindOf } from './steps.ts';

const TEXT_MAX = 160;
const CHANGES_MAX = 6;
const VALUE_MAX = 32;

/** An event, the role that its process has taken in it, and the process's state before it, or before its crash. */
export type ReplayedEvent = TapeEvent & {
  readonly becomes: string | null;
  readonly before: Json | undefined;
  /** The step's own feature (`coverage.ts`); null for what is no step, or a step of the clients' protocol. */
  readonly feature: string | null;
};

const shorten = (text: string): string => (text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text);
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

/** Of a long list only the length is told, and of a large object nothing. */
function shortValueText(value: Json): string | null {
  const text = valueText(value);
  if (text.length <= VALUE_MAX) return text;
  return Array.isArray(value) ? `${value.length} items` : null;
}

/** `Vote {term: 2}` */
export function messageText(message: Json): string {
  if (!isObject(message)) return shorten(valueText(message));
  const kind = kindOf(message);
  const fields = Object.entries(message).filter(([name, value]) => !(value === kind && /^(kind|type)$/.test(name)));
  return shorten(kind && fields.length === 0 ? kind : `${kind} ${valueText(Object.fromEntries(fields))}`.trim());
}

/** `term 2, role leader, log [term 1×4, 2]`: plain values, then lists, then objects. */
export function stateText(state: JsonObject): string {
  const rankOf = (value: Json): number => (isObject(value) ? 2 : Array.isArray(value) ? 1 : 0);
  const sorted = Object.entries(state).sort(([, a], [, b]) => rankOf(a) - rankOf(b));
  const fields = sorted.flatMap(([name, value]) => {
    const text = value === null ? null : shortValueText(value);
    return text === null || text === '[]' || text === '{}' ? [] : `${name} ${text}`;
  });
  return shorten(fields.join(', '));
}

function inputText({ input }: TapeEvent): string {
  if (input.kind === 'receive') return `receives ${messageText(input.message)} from ${input.from}`;
  if (input.kind === 'timer') return `has its timer ${input.timer} expire`;
  if (input.kind === 'start') return input.reason === 'boot' ? 'starts' : 'starts again';
  if (input.kind === 'request') return `is asked ${messageText(input.request)}`;
  if (input.kind === 'told') return `handles ${messageText(input.data)}`;
  return input.kind === 'link' ? `sees ${input.link} go ${input.up ? 'up' : 'down'}` : input.kind;
}

/** The fields that a step has changed. */
function changesText({ before, state, becomes }: ReplayedEvent): readonly string[] {
  if (!isObject(before) || !isObject(state)) return [];
  const changes = Object.entries(state).flatMap(([field, now]) => {
    const was = before[field] ?? null;
    // The new role is told already.
    if ((becomes !== null && now === becomes) || was === now || JSON.stringify(was) === JSON.stringify(now)) return [];
    const [old, fresh] = [shortValueText(was), shortValueText(now)];
    if (old === null || fresh === null) return [];
    return old === fresh ? `${field} changed` : `${field} ${old} → ${fresh}`;
  });
  const told = changes.length > CHANGES_MAX ? [...changes.slice(0, CHANGES_MAX), '…'] : changes;
  return told.length > 0 ? [told.join(', ')] : [];
}

/** One message is told whole; several by their kinds. */
function sentText(event: TapeEvent): readonly string[] {
  const sends = sendsOf(event);
  const whole = [...new Set(sends.map(({ message }) => messageText(message)))];
  const sent = whole.length === 1 ? whole : [...new Set(sends.map(({ message }) => kindOf(message) || 'a message'))];
  return sends.length > 0 ? [`sends ${sent.join(', ')} to ${[...new Set(sends.map(({ to }) => to))].join(', ')}`] : [];
}

function repliesText({ effects }: TapeEvent): readonly string[] {
  return effects.flatMap((effect) => {
    const { request, answer } = effect.kind === 'tell' && isObject(effect.data) ? effect.data : {};
    if (!isObject(request) || !answer) return [];
    const [client, op, key] = ['client', 'op', 'key'].map((field) => valueText(request[field] ?? null));
    return `answers ${client}'s ${op} ${key} ${messageText(answer)}`;
  });
}

export function stepText(event: ReplayedEvent): string {
  const outcome = answerIn(event);
  if (outcome) {
    const { text, server, took } = outcome.args;
    const how = { 'client.ok': 'is answered', 'client.fail': 'fails' }[outcome.key] ?? 'gives up';
    return `${event.node} ${how}: ${String(text)} (by ${String(server)}, asked ${String(took)} ms before)`;
  }
  return [
    `${event.node} ${inputText(event)}`,
    ...(event.becomes ? [`becomes ${event.becomes}`] : []),
    ...changesText(event),
    ...(event.effects.some(({ kind }) => kind === 'persist') ? ['writes to disk'] : []),
    ...sentText(event),
    ...repliesText(event).slice(0, 2),
  ].join('; ');
}

const packetWords = { delay: 'delayed', drop: 'lost', duplicate: 'duplicated', hold: 'held back', release: 'let go' };

type PacketFault = Extract<Intervention, { readonly kind: keyof typeof packetWords }>;

export const isPacketFault = (action: Intervention | null): action is PacketFault =>
  action !== null && action.kind in packetWords;

/** @param named says which message a packet is */
export function faultText(action: Intervention, named: (packet: PacketId) => string): string {
  switch (action.kind) {
    case 'crash':
      return `${action.node} crashes${action.disk === 'lost' ? ' and loses its disk' : ''}`;
    case 'restart':
    case 'pause':
    case 'resume':
      return `${action.node} ${action.kind}s`;
    case 'cut':
    case 'partition': {
      const cuts = action.kind === 'cut' ? [action] : action.cuts;
      return `cut: ${cuts.map(({ link, from }) => (from ? `${link} (only from ${from})` : link)).join(', ')}`;
    }
    case 'restore':
      return `repaired: ${action.link}`;
    case 'heal':
      return `repaired: ${action.links.join(', ')}`;
    case 'delay':
      return `delayed by ${milliseconds(action.by)}: ${named(action.packet)}`;
    case 'drop':
    case 'duplicate':
    case 'hold':
    case 'release':
      return `${packetWords[action.kind]}: ${named(action.packet)}`;
    case 'set-link': {
      const { latency, ...others } = action.set;
      return `${action.link} gets ${latency === undefined ? messageText(others) : `a latency of ${milliseconds(latency)}`}`;
    }
    default:
      return messageText(action);
  }
}

/** `messages: 5 delayed, 2 lost` */
export function countsText(faults: readonly PacketFault[]): string {
  const words = faults.map(({ kind }) => packetWords[kind]);
  const counts = [...new Set(words)].map((word) => `${words.filter((other) => other === word).length} ${word}`);
  return `messages: ${counts.join(', ')}`;
}
