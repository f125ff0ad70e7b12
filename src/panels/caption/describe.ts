import type { EventChunk } from '../../../workers/service/contract.ts';
import { shownArgs, type NoteArgs, type TapeEvent } from '../../../workers/core/model/event.ts';
import type { AddressedIntervention, Intervention } from '../../../workers/core/model/intervention.ts';
import { memberChangesIn } from '../../../workers/core/model/members.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import { timeAtPosition } from '../../../workers/core/model/packet.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import { currentLanguage, hasText, translate } from '../../base/i18n/text.ts';
import { formatBandwidth, formatBytes, formatDuration, formatInstant, formatPercent } from '../../base/i18n/format.ts';
import { plainNameOf } from '../../base/i18n/message-names.ts';
import { layerName } from '../../base/i18n/protocol-names.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame } from '../../run/state/types.ts';
import {
  actionLabel,
  actionSentence,
  listTargets,
  type Actor,
  type Sentence,
} from '../../run/interventions/sentences.ts';
import { inputWeight } from './choose.ts';
import { heaviestNote } from './notes.ts';
import { packetsOf } from './packets.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** An event's description: a sentence on who did what and why, its arithmetic, and its weight (0 to 100). */
export type EventDescription = { readonly sentence: Sentence; readonly why: Sentence | null; readonly weight: number };

/** The context that descriptions of an event need. */
export type CaptionContext = {
  readonly chunk: EventChunk;
  /** The frame after the event; null if the event is not at the playhead, in which case some arithmetic is omitted. */
  readonly frame: Frame | null;
  /** The hop limit of packets. */
  readonly ttl: number;
  readonly who: (intervention: Pick<AddressedIntervention, 'id'>) => Actor;
  /** Formats an intervention as a short label. */
  readonly label: (line: Sentence) => string;
};

export function describe(event: TapeEvent, scene: CaptionContext): EventDescription {
  const plain = { ...describeInput(event, scene), weight: inputWeight(event) };
  const heaviest = heaviestNote(event);
  if (!heaviest || !hasText(`${heaviest.note.key}.sentence`)) return plain;
  const { note, weight } = heaviest;
  const { packet } = note.args;
  const args: NoteArgs = {
    node: event.node,
    ...(typeof packet === 'string' && { message: nameOf(packet, scene) }),
    ...shownArgs(note.args),
  };
  const whyKey = `${note.key}.why`;
  const why = hasText(whyKey) ? { key: whyKey, args } : plain.why;
  return { sentence: { key: runtimeKey(`${note.key}.sentence`), args }, why, weight };
}

/**
 * A short preview of the next event: from its note (`KEY.soon`), from the purpose of a timer that has work to do, or
 * else from the event's input.
 */
export function describeNext(next: TapeEvent, scene: CaptionContext): Sentence {
  const { input } = next;
  const soon = heaviestNote(next)?.note;
  const soonKey = `${soon?.key}.soon`;
  if (soon && hasText(soonKey)) return { key: soonKey, args: { node: next.node, ...soon.args } };
  if (input.kind === 'timer') {
    const timer = { ...next, timer: input.timer };
    const acts = next.effects.some(({ kind }) => kind !== 'timer') || timerLine(timer, 'sentence') !== null;
    const purpose = acts && timerLine(timer, 'next');
    if (purpose) return purpose;
  }
  if (input.kind === 'intervention') {
    return { key: 'caption.next.intervention', args: { action: scene.label(actionLabel(input.intervention.do)) } };
  }
  const args = { node: next.node, ...inputArgs(next, scene) };
  const kind = input.kind === 'told' ? kindOfTold(input.layer, args) : input.kind;
  return { key: `caption.next.${kind}`, args };
}

const kindOfTold = (layer: string, { action }: NoteArgs) =>
  layer !== 'config' ? 'told' : action ? 'told.members' : 'told.config';

/** The kernel tells of a node that joins or leaves as it tells of settings, so only the cause shows which it is. */
function changeOfMembers(cause: number | null, scene: CaptionContext): string | null {
  const input = eventAt(cause, scene)?.input;
  const action = input?.kind === 'intervention' && input.intervention.do;
  return action && memberChangesIn(action).length > 0 ? scene.label(actionLabel(action)) : null;
}

type Said = Omit<EventDescription, 'weight'>;
type InputOf<Kind> = Extract<TapeEvent['input'], { kind: Kind }>;

/** The protocol's text for one of its timers: `hello`, or `dead:LINK` for the timer that watches a link. */
export function timerLine(
  { node, process, timer }: { readonly node: NodeId | null; readonly process: string | null; readonly timer: string },
  part: 'sentence' | 'next',
): Sentence | null {
  const [name = '', ...rest] = timer.split(':');
  const link = rest.join(':');
  const key = `${process ?? ''}.timer.${name}.${part}`;
  return hasText(key) ? { key, args: { node, link } } : null;
}

/**
 * A timer without its own sentence is described by its purpose, but only if it sent something: otherwise it may have
 * done nothing.
 */
function timerSentence(event: TapeEvent, timer: string, scene: CaptionContext): Sentence | null {
  const purpose = event.effects.some(({ kind }) => kind === 'send') ? timerLine({ ...event, timer }, 'next') : null;
  return (
    timerLine({ ...event, timer }, 'sentence') ??
    (purpose && { key: 'caption.timer.purpose', args: { purpose: scene.label(purpose) } })
  );
}

function describeInput(event: TapeEvent, scene: CaptionContext): Said {
  const { input } = event;
  const args: NoteArgs = { node: event.node, ...inputArgs(event, scene) };
  switch (input.kind) {
    case 'start':
      return { sentence: { key: `caption.start.${input.reason}`, args }, why: null };
    case 'receive':
      return {
        sentence: { key: input.from === event.node ? 'caption.receive.self' : 'caption.receive', args },
        why: delays(input, event.node, scene),
      };
    case 'timer':
      return {
        sentence: timerSentence(event, input.timer, scene) ?? { key: 'caption.timer', args },
        why: waited(event, scene),
      };
    case 'request':
      return { sentence: { key: 'caption.request', args }, why: null };
    case 'told':
      return { sentence: { key: `caption.${kindOfTold(input.layer, args)}`, args }, why: null };
    case 'link':
      return carrier(event, args, scene);
    case 'hop':
      return forwarded(event, args, scene);
    case 'drop': {
      const isAtReceiver = input.reason === 'receiver-down' && event.node === input.to;
      const kind = isAtReceiver ? 'receiver-down.itself' : input.reason;
      return { sentence: { key: `caption.drop.${kind}`, args }, why: dropWhy(input, args, scene) };
    }
    case 'stop':
      return { sentence: { key: 'caption.stop', args }, why: null };
    case 'exit':
      return { sentence: { key: input.killed ? 'caption.exit.killed' : 'caption.exit', args }, why: null };
    case 'supervise':
      return { sentence: { key: `caption.supervise.${input.action}`, args }, why: null };
    case 'wait':
      return { sentence: { key: `caption.wait.${input.what}`, args }, why: null };
    case 'resume':
      return { sentence: { key: 'caption.pause-over', args }, why: null };
    case 'intervention':
      return done(input, event, scene);
  }
}

/** A protocol may have its own text for a node that is not a router, such as a switch, which counts no hops. */
function forwarded({ node }: TapeEvent, args: NoteArgs, { frame, chunk }: CaptionContext): Said {
  const processes = (frame ?? chunk.opening).nodes.find(({ spec }) => spec.id === node)?.processes ?? [];
  const key = processes.map(({ process, view }) => `${process}.hop.${view.glyph}`).find(hasText);
  return { sentence: { key: key ?? 'caption.hop', args }, why: key ? null : { key: 'caption.hop.why', args } };
}

/** The slot values for sentences about an input. */
function inputArgs({ process, input, cause }: TapeEvent, scene: CaptionContext): NoteArgs {
  const named = layerName(process ?? '');
  switch (input.kind) {
    case 'start':
      return { process: appearanceOf(process ?? '')?.title?.[currentLanguage()] ?? named };
    case 'receive':
      return { from: input.from, message: plainNameOf(input.message, process ?? '') };
    case 'timer':
      return { process: named, timer: input.timer };
    case 'request':
      return { process: named, request: short(input.request) };
    case 'told':
      return { process: named, layer: layerName(input.layer), action: changeOfMembers(cause, scene) };
    case 'link':
      return { link: input.link, cost: input.cost };
    case 'hop':
      return { to: input.to, from: input.from, ttl: input.ttl, message: nameOf(input.packet, scene) };
    case 'drop':
      return { to: input.to, link: input.link ?? null, message: nameOf(input.packet, scene) };
    case 'stop':
      return { process: named };
    case 'exit':
    case 'supervise':
    case 'wait':
    case 'resume':
    case 'intervention':
      return {};
  }
}

/** Longest piece of data that is shown inside a sentence (characters). */
const SHORT = 40;

function short(data: Json): string {
  const text = typeof data === 'string' ? data : JSON.stringify(data);
  return text.length <= SHORT ? text : `${text.slice(0, SHORT - 1)}…`;
}

/** A chunk does not know the messages that were waiting in a connection when it began. */
function nameOf(packet: string, { chunk }: CaptionContext): string {
  const facts = packetsOf(chunk).get(packet);
  return facts ? plainNameOf(facts.message, facts.process) : translate('caption.packet', { packet });
}

/**
 * The delay broken down into its parts. For a single hop, the transmission time is also explained as the message's size
 * divided by the link's bandwidth.
 */
function delays(input: InputOf<'receive'>, node: NodeId | null, { frame }: CaptionContext): Sentence | null {
  if (input.link === null) return null;
  const { queueing, transmission, propagation, bytes, from } = input;
  const link = frame?.links.find(({ spec }) => spec.id === input.link);
  const direction = ([0, 1] as const).find((end) => link?.spec.ends[end] === from && link.spec.ends[1 - end] === node);
  const bandwidth = link && direction !== undefined ? link.state.directions[direction].bandwidth : 0;
  const args = {
    queueing: formatDuration(queueing),
    transmission: formatDuration(transmission),
    propagation: formatDuration(propagation),
    delay: formatDuration(queueing + transmission + propagation),
  };
  // If the link's bandwidth changed in flight, size / bandwidth no longer equals the transmission time.
  const isSized = bandwidth > 0 && Math.abs(transmission - (bytes * 8e9) / bandwidth) <= 1;
  return isSized
    ? {
        key: 'caption.receive.why.sized',
        args: { ...args, bytes: formatBytes(bytes), bandwidth: formatBandwidth(bandwidth) },
      }
    : { key: 'caption.receive.why', args };
}

function eventAt(event: number | null, { chunk }: CaptionContext): TapeEvent | undefined {
  return event === null ? undefined : chunk.events[event - chunk.opening.event - 1];
}

function waited(event: TapeEvent, scene: CaptionContext): Sentence | null {
  const cause = eventAt(event.cause, scene);
  if (!cause || event.time === cause.time) return null;
  const timer = event.input.kind === 'timer' ? event.input.timer.split(':')[0]! : null;
  return {
    key: 'caption.timer.why',
    args: {
      timer,
      set: formatInstant(cause.time),
      wait: formatDuration(event.time - cause.time),
      now: formatInstant(event.time),
    },
  };
}

function carrier(event: TapeEvent, args: NoteArgs, scene: CaptionContext): Said {
  const cause = eventAt(event.cause, scene);
  const set = cause?.input.kind === 'intervention' && cause.input.intervention.do.kind === 'set-link';
  if (set) return { sentence: { key: 'caption.link.cost', args }, why: null };
  const up = event.input.kind === 'link' && event.input.up;
  const why: Sentence | null =
    cause && cause.time < event.time
      ? { key: 'caption.link.why', args: { delay: formatDuration(event.time - cause.time) } }
      : null;
  return { sentence: { key: up ? 'caption.link.up' : 'caption.link.down', args }, why };
}

function dropWhy(input: InputOf<'drop'>, args: NoteArgs, scene: CaptionContext): Sentence | null {
  const facts = packetsOf(scene.chunk).get(input.packet);
  const position = input.position === undefined ? null : formatPercent(Math.round(input.position * 100) / 100);
  switch (input.reason) {
    case 'loss': {
      const loss = lossOn(input.link, facts?.from ?? null, scene);
      return loss === null ? null : { key: 'caption.drop.loss.why', args: { loss: formatPercent(loss), position } };
    }
    case 'cut':
    case 'hand':
      return position === null ? null : { key: `caption.drop.${input.reason}.why`, args: { position } };
    case 'queue':
      return facts ? { key: 'caption.drop.queue.why', args: { bytes: formatBytes(facts.bytes) } } : null;
    case 'ttl':
      return { key: 'caption.drop.ttl.why', args: { ttl: scene.ttl } };
    case 'no-route':
      return { key: 'caption.drop.no-route.why', args };
    default:
      return null;
  }
}

function lossOn(link: LinkId | undefined, from: string | null, { frame }: CaptionContext): number | null {
  const found = frame?.links.find(({ spec }) => spec.id === link);
  return found ? found.state.directions[found.spec.ends[1] === from ? 1 : 0].loss : null;
}

function done(input: InputOf<'intervention'>, event: TapeEvent, scene: CaptionContext): Said {
  const action = input.intervention.do;
  if (!input.applied) {
    return { sentence: { key: 'caption.no-effect', args: { action: scene.label(actionLabel(action)) } }, why: null };
  }
  const actor = scene.who(input.intervention);
  const { key, args } = actionSentence(action, actor);
  const together = scene.chunk.events.flatMap(({ event: number, time, input: other }) =>
    time === event.time &&
    number < event.event &&
    other.kind === 'intervention' &&
    other.applied &&
    scene.who(other.intervention) === actor
      ? other.intervention.do
      : [],
  );
  const named =
    'packet' in action ? { message: nameOf(action.packet, scene) } : listTargets(action, [...together, action]);
  return { sentence: { key, args: { ...args, ...named } }, why: doneWhy(action, event, scene) };
}

function doneWhy(action: Intervention, event: TapeEvent, { frame }: CaptionContext): Sentence | null {
  if (action.kind === 'cut' || action.kind === 'partition') {
    const cut = new Set(action.kind === 'cut' ? [action.link] : action.cuts.map(({ link }) => link));
    const args = frame && caught(cut, frame);
    return args && args.on > 0 ? { key: 'caption.did.cut.why', args } : null;
  }
  const flight = event.effects.find((effect) => effect.kind === 'flight')?.flight;
  if (!flight || (action.kind !== 'delay' && action.kind !== 'release')) return null;
  const by = formatDuration(action.kind === 'delay' ? action.by : (flight.held?.for ?? 0));
  return { key: `caption.did.${action.kind}.why`, args: { by, arrive: formatInstant(flight.arrive) } };
}

/** How many packets are on these links, and how many of them have not passed the cut. */
function caught(links: ReadonlySet<LinkId>, frame: Frame): { readonly on: number; readonly lost: number } {
  const on = frame.flights.filter(({ flight }) => links.has(flight.link));
  const lost = on.filter(({ flight }) => {
    const link = frame.links.find(({ spec }) => spec.id === flight.link);
    const place = link?.state.cut[link.spec.ends[0] === flight.from ? 0 : 1] ?? null;
    return place !== null && frame.playhead.time < timeAtPosition(flight, place);
  });
  return { on: on.length, lost: lost.length };
}
