/** A failure as a story: its faults, and the few steps that lead to the violation. In English, for the command line. */
import type { Recording } from '../../core/contract/types.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import { explainViolation } from '../verdicts.ts';
import { kindOf, roleAfter } from './steps.ts';

export type StoryLine = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly kind: 'fault' | 'step' | 'violation';
  readonly text: string;
};

/** Besides the faults. */
const STEPS_MAX = 16;
/** More faults than these would hide the steps. */
const FAULTS_MAX = 12;
const CAUSES_MAX = 5;
const TEXT_MAX = 100;
const CHANGES_MAX = 6;
const VALUE_MAX = 24;

/** An event, the role that its process has taken in it, and the process's state before it, or before its crash. */
type Told = TapeEvent & { readonly becomes: string | null; readonly before: Json | undefined };

const shorten = (text: string): string => (text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text);
const milliseconds = (time: Nanoseconds): string => `${Number((time / MILLISECOND).toPrecision(3))} ms`;
const notesOf = ({ effects }: TapeEvent) => effects.filter((effect) => effect.kind === 'note');
const sendsOf = ({ effects }: TapeEvent) => effects.filter((effect) => effect.kind === 'send');
const isAnswer = (event: TapeEvent): boolean => notesOf(event).some(({ key }) => /^client\.(ok|fail|info)$/.test(key));

/** `Vote {term: 2}` */
function messageText(message: Json): string {
  const kind = kindOf(message);
  const fields = JSON.stringify(message, (key, value: Json) => (key === 'kind' && value === kind ? undefined : value));
  const plain = fields
    .replace(/"(\w+)":/g, '$1: ')
    .replace(/,(?=\w+: )/g, ', ')
    .replaceAll('"', '');
  return shorten(plain === kind || plain === '{}' ? kind : `${kind} ${plain}`.trim());
}

function inputText({ input }: TapeEvent): string {
  if (input.kind === 'receive') return `receives ${messageText(input.message)} from ${input.from}`;
  if (input.kind === 'timer') return `has its timer ${input.timer} expire`;
  if (input.kind === 'start') return input.reason === 'boot' ? 'starts' : 'starts again';
  if (input.kind === 'request') return `is asked ${messageText(input.request)}`;
  if (input.kind === 'told') return `handles ${messageText(input.data)}`;
  return input.kind === 'link' ? `sees ${input.link} go ${input.up ? 'up' : 'down'}` : input.kind;
}

/** The fields that a step has changed. Of a long list only the length is told, and of a large object nothing. */
function changesText({ before, state, becomes }: Told): readonly string[] {
  if (!isObject(before) || !isObject(state)) return [];
  const changes = Object.entries(state).flatMap(([field, now]) => {
    const was = before[field] ?? null;
    // The new role is told already.
    if (becomes !== null && now === becomes) return [];
    if (was === now || (typeof now === 'object' && JSON.stringify(was) === JSON.stringify(now))) return [];
    const [old, fresh] = [was, now].map((value) => JSON.stringify(value).replaceAll('"', '')) as [string, string];
    if (Math.max(old.length, fresh.length) <= VALUE_MAX) return `${field} ${old} → ${fresh}`;
    return Array.isArray(was) && Array.isArray(now)
      ? `${field} ${was.length === now.length ? 'changed' : `${was.length} → ${now.length} items`}`
      : [];
  });
  return changes.length > 0 ? [changes.slice(0, CHANGES_MAX).join(', ')] : [];
}

function stepText(event: Told): string {
  const notes = notesOf(event);
  const outcome = notes.find(({ key }) => /^client\.(ok|fail|info)$/.test(key));
  if (outcome) {
    const { text, server, took } = outcome.args;
    const how = { 'client.ok': 'is answered', 'client.fail': 'fails' }[outcome.key] ?? 'gives up';
    return `${event.node} ${how}: ${String(text)} (by ${String(server)}, asked ${String(took)} ms before)`;
  }
  const sends = sendsOf(event);
  const sent = [...new Set(sends.map(({ message }) => kindOf(message) || 'a message'))].join(', ');
  return [
    `${event.node} ${inputText(event)}`,
    ...(event.becomes ? [`becomes ${event.becomes}`] : []),
    ...changesText(event),
    ...(event.effects.some(({ kind }) => kind === 'persist') ? ['writes to disk'] : []),
    ...(sends.length > 0 ? [`sends ${sent} to ${[...new Set(sends.map(({ to }) => to))].join(', ')}`] : []),
  ].join('; ');
}

const packetWords = { delay: 'delayed', drop: 'lost', duplicate: 'duplicated', hold: 'held back', release: 'let go' };

type PacketFault = Extract<Intervention, { readonly kind: keyof typeof packetWords }>;

const isPacketFault = (action: Intervention | null): action is PacketFault =>
  action !== null && action.kind in packetWords;
const faultOf = ({ input }: TapeEvent): Intervention | null =>
  input.kind === 'intervention' && input.applied ? input.intervention.do : null;
/** Whether a step receives this packet, or a copy of it. */
const receives = ({ input }: TapeEvent, packet: PacketId): boolean =>
  input.kind === 'receive' && `${input.packet}.`.startsWith(`${packet}.`);

/** @param named says which message a packet is */
function faultText(action: Intervention, named: (packet: PacketId) => string): string {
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

/** For each plain field that a step has changed, the last two earlier steps of its process that changed it. */
function earlierChanges(step: Told, steps: readonly Told[]): readonly Told[] {
  const changes = ({ before, state }: Told, field: string): boolean =>
    isObject(before) && isObject(state) && before[field] !== state[field];
  const own = steps.filter(
    ({ event, node, process }) => event < step.event && node === step.node && process === step.process,
  );
  return Object.entries(isObject(step.state) ? step.state : {})
    .filter(([field, value]) => (typeof value !== 'object' || value === null) && changes(step, field))
    .flatMap(([field]) => own.filter((earlier) => changes(earlier, field)).slice(0, 2));
}

/** The numbers of the steps that may matter, the most telling first. */
function rankSteps(events: readonly Told[], key: Json | undefined): readonly number[] {
  const steps = events.filter(({ process }) => process !== null).reverse();
  const last = steps[0];
  const causes: Told[] = last ? [last] : [];
  for (let at = last?.cause; typeof at === 'number' && causes.length < CAUSES_MAX; at = events[at]!.cause) {
    // Before a timer, or between the layers of one node, little is left to explain.
    if (causes.at(-1)!.input.kind === 'timer') break;
    if (events[at]!.process !== null) causes.push(events[at]!);
  }
  const ofFaults = events.toReversed().flatMap(({ input, event }) => {
    const action = input.kind === 'intervention' ? input.intervention.do : null;
    if (action?.kind === 'crash') return steps.find((step) => step.event < event && step.node === action.node) ?? [];
    if (action?.kind === 'restart') {
      return steps.filter(
        ({ cause, before, state }) => cause === event && JSON.stringify(before) !== JSON.stringify(state),
      );
    }
    if (!action || !('packet' in action)) return [];
    return steps.filter((step) => receives(step, action.packet));
  });
  const operations = steps.filter((step) => isAnswer(step) && notesOf(step).some(({ args }) => args['key'] === key));
  const newRoles = steps.filter(({ becomes }) => becomes);
  const writes = steps.filter(({ effects }) => effects.some(({ kind }) => kind === 'persist'));
  const isOfClient = (step: Told): boolean => notesOf(step).some((note) => note.key === 'client.invoke');
  const lastWrites = writes.filter(
    (step) => !isOfClient(step) && writes.find(({ node }) => node === step.node) === step,
  );
  const ranked = [
    causes,
    operations.slice(0, 4),
    newRoles.slice(0, 4),
    ofFaults.slice(0, 6),
    causes.flatMap((cause) => earlierChanges(cause, steps)),
    lastWrites,
    newRoles,
    ofFaults,
  ];
  return [...new Set(ranked.flat().map(({ event }) => event))];
}

/** Runs to the end of a recording, and keeps each event with what the story needs of it. */
function replayEvents(kernel: Kernel, count: number): readonly Told[] {
  const events: Told[] = [];
  const last = new Map<string, { readonly role: string; readonly state: Json | undefined }>();
  kernel.detail = { views: false, states: true };
  for (let event; events.length < count && (event = kernel.step());) {
    const [whose, role] = [
      `${event.node} ${event.process}`,
      event.process === null ? '' : roleAfter(kernel.world, event),
    ];
    const known = last.get(whose);
    const isNew = role !== '' && role !== known?.role && event.input.kind !== 'start';
    events.push({ ...event, becomes: isNew ? role.replace(/^own-/, '') : null, before: known?.state });
    last.set(whose, { role, state: event.state });
  }
  // Liveness, and what holds at rest, are judged after the last event.
  kernel.step(-1);
  return events;
}

function packetText(events: readonly Told[], id: PacketId): string {
  for (const event of events) {
    const sent = sendsOf(event).find(({ packet }) => packet === id);
    if (sent) return `${messageText(sent.message)} from ${event.node} to ${sent.to}`;
  }
  return `the packet ${id}`;
}

/** `messages: 5 delayed, 2 lost` */
function countsText(faults: readonly PacketFault[]): string {
  const words = faults.map(({ kind }) => packetWords[kind]);
  const counts = [...new Set(words)].map((word) => `${words.filter((other) => other === word).length} ${word}`);
  return `messages: ${counts.join(', ')}`;
}

/** Where faults are many, those on packets that no told step receives share one line between two steps. */
function faultLines(events: readonly Told[], steps: readonly Told[]): readonly StoryLine[] {
  const faults = events.filter((event) => faultOf(event));
  const lines = new Map<Told | number, Told[]>();
  for (const fault of faults) {
    const action = faultOf(fault);
    const isCounted =
      faults.length > FAULTS_MAX && isPacketFault(action) && !steps.some((step) => receives(step, action.packet));
    const line = isCounted ? steps.findIndex(({ event }) => event > fault.event) : fault;
    lines.set(line, [...(lines.get(line) ?? []), fault]);
  }
  return [...lines.values()].map((line) => {
    const first = line[0]!;
    const text =
      line.length > 1
        ? countsText(line.map(faultOf).filter(isPacketFault))
        : faultText(faultOf(first)!, (packet) => packetText(events, packet));
    return { event: first.event, time: first.time, kind: 'fault', text };
  });
}

/** @param recording ends at its violation */
export function tellStory(recording: Recording, registry: Registry): StoryLine[] {
  const { scenario, seed, interventions } = recording;
  const kernel = new Kernel({ scenario, seed, registry, interventions, folds: 'invariants' });
  const events = replayEvents(kernel, recording.events);
  const [violation] = kernel.world.violations;
  const chosen = new Set(rankSteps(events, violation?.args['key']).slice(0, STEPS_MAX));
  const steps = events.filter(({ event }) => chosen.has(event));
  const lines = [
    ...steps.map((step): StoryLine => ({ event: step.event, time: step.time, kind: 'step', text: stepText(step) })),
    ...faultLines(events, steps),
  ].sort((a, b) => a.event - b.event);
  if (!violation) return lines;
  const { event, time, invariant } = violation;
  const sentence = explainViolation(violation, registry);
  return [...lines, { event, time, kind: 'violation', text: sentence ? `${invariant}: ${sentence}` : invariant }];
}
