/** A failure as a story: its faults, the few steps that lead to the violation, and the states in which it ends. */
import type { Recording, StoryLine } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { isObject, hasSameJsonText, type Json } from '../../core/util/json.ts';
import { grouped } from '../../core/util/list.ts';
import { explainViolation } from '../verdicts.ts';
import { FeatureReader } from './coverage.ts';
import { processOf, roleAfter, StepShapes } from './steps.ts';
import {
  answerIn,
  countsText,
  faultText,
  isPacketFault,
  sayIn,
  stateText,
  stepText,
  type ReplayedEvent,
  type Say,
} from './story-text.ts';
import { kernelOf } from '../runs/run.ts';

/** The most steps in a story, not counting faults. */
const STEPS_MAX = 18;
/** More faults than these would hide the steps. */
const FAULTS_MAX = 12;
const CAUSES_MAX = 4;
/** A run with at most this many state changes is shown in full. */
const WHOLE_MAX = 10;
/** The most nodes whose states are shown. */
const STATES_MAX = 5;

const faultOf = ({ input }: TapeEvent): Intervention | null =>
  input.kind === 'intervention' && input.applied ? input.intervention.do : null;
const isWrite = ({ effects }: TapeEvent): boolean => effects.some(({ kind }) => kind === 'persist');
const changesState = ({ before, state }: ReplayedEvent): boolean => !hasSameJsonText(before, state);
/** Whether a step receives this packet, or a copy of it. */
const receives = ({ input }: TapeEvent, packet: PacketId): boolean =>
  input.kind === 'receive' && `${input.packet}.`.startsWith(`${packet}.`);

const changesField = ({ before, state }: ReplayedEvent, field: string): boolean =>
  isObject(before) && isObject(state) && !hasSameJsonText(before[field], state[field]);

const isMapOfNumbers = (value: Json): boolean =>
  isObject(value) && Object.values(value).every((entry) => typeof entry === 'number');

function changedPlainFields(step: ReplayedEvent): readonly string[] {
  return Object.entries(isObject(step.state) ? step.state : {})
    .filter(([field, value]) => (typeof value !== 'object' || value === null) && changesField(step, field))
    .map(([field]) => field);
}

/** For each plain field that a step has changed, the last two earlier steps of its process that changed it. */
function earlierChanges(step: ReplayedEvent, steps: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const own = steps.filter(
    ({ event, node, process }) => event < step.event && node === step.node && process === step.process,
  );
  return changedPlainFields(step).flatMap((field) => own.filter((earlier) => changesField(earlier, field)).slice(0, 2));
}

/**
 * The last step of each other node that has changed the same number. An invariant compares nodes, and the step that
 * breaks it is often right, while an earlier one elsewhere was wrong. A restart is shown with its fault.
 */
function changesElsewhere(step: ReplayedEvent, steps: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const { state } = step;
  const numbers = changedPlainFields(step).filter((field) => isObject(state) && typeof state[field] === 'number');
  const others = steps.filter(
    ({ node, process, input }) => node !== step.node && process === step.process && input.kind !== 'start',
  );
  return numbers.flatMap((field) =>
    others
      .filter((other) => changesField(other, field))
      .filter((other, at, all) => all.findIndex(({ node }) => node === other.node) === at),
  );
}

/**
 * The reports on which a step has relied: for each map of its state, such as what each follower has stored, the last
 * message that changed the map, and the step that sent this message.
 */
function reportsBefore(step: ReplayedEvent, events: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const isOwn = ({ event, node, process }: TapeEvent): boolean =>
    event <= step.event && node === step.node && process === step.process;
  const receipts = events.filter((other) => isOwn(other) && other.input.kind === 'receive');
  const maps = Object.entries(isObject(step.state) ? step.state : {}).filter(([, value]) => isMapOfNumbers(value));
  return maps.flatMap(([field]) =>
    causesOf(
      receipts.findLast((other) => changesField(other, field)),
      events,
    ).slice(0, 2),
  );
}

/** The steps in which the algorithm takes a client's write to a key, the last first. */
function writesTaken(key: Json | undefined, steps: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  return steps.filter((step) => {
    const request = step.input.kind === 'told' && isObject(step.input.data) ? step.input.data : {};
    return key !== undefined && request['key'] === key && request['op'] !== 'get' && changesState(step);
  });
}

/** The steps since which a node has had no timer, the last first. Only a message can wake such a node. */
function lastTimersLost(steps: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const changes = steps.filter(({ hadTimer, hasTimer }) => hadTimer !== hasTimer);
  return changes
    .filter(
      (step) =>
        !step.hasTimer && step.input.kind !== 'timer' && changes.find(({ node }) => node === step.node) === step,
    )
    .slice(0, 3);
}

/** A step, and the steps that have caused it, back to a timer. */
function causesOf(step: ReplayedEvent | undefined, events: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const chain: ReplayedEvent[] = [];
  for (let at = step; at && chain.length < CAUSES_MAX; at = at.cause === null ? undefined : events[at.cause]) {
    if (at === step || at.feature !== null) chain.push(at);
    if (at.input.kind === 'timer') break;
  }
  return chain;
}

/** Whether a step handles this packet, or a copy of it. A client's request reaches the algorithm through another protocol's step. */
function handles(step: ReplayedEvent, packet: PacketId, events: readonly ReplayedEvent[]): boolean {
  return receives(step, packet) || (step.input.kind === 'told' && receives(events[step.cause!]!, packet));
}

/** The arrivals of delayed packets that have changed a state, the last first. */
function lateArrivals(events: readonly ReplayedEvent[], steps: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const delayed = events.map(faultOf).flatMap((action) => (action?.kind === 'delay' ? action.packet : []));
  return steps.filter((step) => changesState(step) && delayed.some((packet) => handles(step, packet, events)));
}

/** The last step of a node before its crash, what its restart has changed, and the arrival of each packet that was hit. */
function stepsHitByFaults(events: readonly ReplayedEvent[], steps: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  return events.toReversed().flatMap((event) => {
    const action = faultOf(event);
    if (action?.kind === 'crash') {
      return steps.find((step) => step.event < event.event && step.node === action.node && isWrite(step)) ?? [];
    }
    if (action?.kind === 'restart') {
      return steps.filter((step) => step.cause === event.event && changesState(step));
    }
    return action && 'packet' in action ? steps.filter((step) => handles(step, action.packet, events)) : [];
  });
}

/** The operations on a key, the last first, with the last that has changed its value among the first three. */
function operationsOn(key: Json | undefined, events: readonly ReplayedEvent[]): readonly ReplayedEvent[] {
  const all = events.filter((event) => key !== undefined && answerIn(event)?.args['key'] === key).reverse();
  const writes = all.filter((event) => answerIn(event)!.key === 'client.ok' && answerIn(event)!.args['op'] !== 'get');
  return [...new Set([...all.slice(0, 2), ...writes.slice(0, 2), ...all])];
}

/**
 * The steps that may matter, the most relevant first.
 * @param sentence the violation's message; the nodes that it names matter most
 * @param usual the features of a run without faults
 */
function rankSteps(
  events: readonly ReplayedEvent[],
  key: Json | undefined,
  sentence: string,
  usual: ReadonlySet<string | null>,
): readonly ReplayedEvent[] {
  const steps = events.filter(({ feature }) => feature !== null).reverse();
  const causes = causesOf(
    events.findLast(({ process }) => process !== null),
    events,
  );
  const unusual = [...new Map(steps.toReversed().map((step) => [step.feature, step])).values()]
    .filter(({ feature }) => !usual.has(feature))
    .sort((a, b) => b.event - a.event);
  const [newRoles, hit] = [steps.filter(({ becomes }) => becomes), stepsHitByFaults(events, steps)];
  const changing = unusual.filter(changesState);
  const allChanges = steps.filter((step) => step.before !== undefined && changesState(step));
  const words = new Set(sentence.split(/[^\w-]+/));
  const isNamed = ({ node }: ReplayedEvent): boolean => words.has(node!);
  const others = key === undefined && causes[0] ? changesElsewhere(causes[0], steps) : [];
  const elsewhere = (others.some(isNamed) ? others.filter(isNamed) : others).slice(0, 4);
  const operations = operationsOn(key, events).slice(0, 4);
  const ranked = [
    causes,
    operations,
    // The steps that have given these answers.
    operations.slice(0, 3).flatMap((operation) => causesOf(operation, events).slice(1, 2)),
    lastTimersLost(steps),
    writesTaken(key, steps).slice(0, 2),
    lateArrivals(events, steps).slice(0, 3),
    elsewhere,
    hit.slice(0, 4),
    elsewhere.flatMap((step) => reportsBefore(step, events)).slice(0, 4),
    changing.slice(0, 6),
    newRoles.slice(0, 4),
    steps.filter((step) => isWrite(step) && steps.find((last) => isWrite(last) && last.node === step.node) === step),
    causes.flatMap((cause) => earlierChanges(cause, steps)),
    newRoles.slice(0, 4).flatMap((step) => causesOf(step, events).slice(1, 2)),
    hit,
    changing,
    newRoles,
    allChanges.length <= WHOLE_MAX ? allChanges : [],
  ];
  return [...new Set(ranked.flat())];
}

/** Runs until `isOver`, and keeps each event with the data that the story needs. */
function replayEvents(kernel: Kernel, isOver: (world: World) => boolean): readonly ReplayedEvent[] {
  const { world } = kernel;
  const events: ReplayedEvent[] = [];
  const last = new Map<
    string,
    { readonly role: string; readonly state: Json | undefined; readonly hasTimer: boolean }
  >();
  const [reader, shapes] = [new FeatureReader(world), new StepShapes()];
  kernel.detail = { views: false, states: true };
  for (let event; !isOver(world) && (event = kernel.step());) {
    const [whose, isStep] = [`${event.node} ${event.process}`, event.process !== null];
    const [role, known] = [isStep ? roleAfter(world, event) : '', last.get(whose)];
    const isNew = role !== '' && role !== known?.role && event.input.kind !== 'start';
    const [feature = null] = isStep ? reader.read(event, shapes.add(world, event)) : [];
    const [hadTimer, hasTimer] = [known?.hasTimer ?? false, isStep && processOf(world, event).timers.size > 0];
    const becomes = isNew ? role.replace(/^own-/, '') : null;
    events.push({ ...event, becomes, before: known?.state, feature, hadTimer, hasTimer });
    last.set(whose, { role, state: event.state, hasTimer });
  }
  // Liveness and quiescence checks are evaluated after the last event.
  kernel.step(-1);
  return events;
}

/** With many faults, those on packets that no shown step receives share one line between two steps. */
function faultLines(events: readonly ReplayedEvent[], steps: readonly ReplayedEvent[], say: Say): readonly StoryLine[] {
  const faults = events.filter((event) => faultOf(event));
  const lines = grouped(faults, (fault) => {
    const action = faultOf(fault);
    const isCounted =
      faults.length > FAULTS_MAX && isPacketFault(action) && !steps.some((step) => receives(step, action.packet));
    return isCounted ? steps.findIndex(({ event }) => event > fault.event) : fault;
  });
  return [...lines.values()].map((line) => {
    const first = line[0]!;
    const text =
      line.length > 1
        ? countsText(line.map(faultOf).filter(isPacketFault), say)
        : faultText(faultOf(first)!, events, say);
    return { event: first.event, time: first.time, kind: 'fault', text };
  });
}

/** The last state of each node that is up, in the protocol of the last step. */
function finalStates({ processes, nodes }: World, events: readonly ReplayedEvent[], say: Say): readonly string[] {
  const protocol = events.findLast(({ feature }) => feature !== null)?.process;
  const own = processes.filter(({ name }) => name === protocol);
  return (own.length > STATES_MAX ? [] : own).flatMap(({ node, state }) =>
    isObject(state) && stateText(state, say) ? `${nodes[node]!.spec.id}: ${stateText(state, say)}` : [],
  );
}

/**
 * @param recording ends at its violation
 * @param language of all lines but the violation's, which has the check's own sentence
 */
export function describeStory(
  recording: Recording,
  registry: Registry,
  language: keyof InEachLanguage = 'en',
): StoryLine[] {
  const say = sayIn(language);
  const { scenario, seed, interventions } = recording;
  const kernel = kernelOf({ scenario, registry }, interventions, { seed, folds: 'invariants' });
  const calm = kernelOf({ scenario, registry }, [], { seed, folds: 'invariants' });
  const events = replayEvents(kernel, ({ event }) => event >= recording.events);
  const usual = new Set(replayEvents(calm, ({ event }) => event >= recording.events).map(({ feature }) => feature));
  const [violation] = kernel.world.violations;
  const sentence = violation && explainViolation(violation, registry);
  const steps = rankSteps(events, violation?.args['key'], sentence ?? '', usual)
    .slice(0, STEPS_MAX)
    .sort((a, b) => a.event - b.event);
  const lines = [
    ...steps.map((step): StoryLine => ({
      event: step.event,
      time: step.time,
      kind: 'step',
      text: stepText(step, say),
    })),
    ...faultLines(events, steps, say),
  ].sort((a, b) => a.event - b.event);
  if (!violation) return lines;
  const { event, time, invariant } = violation;
  return [
    ...lines,
    ...finalStates(kernel.world, events, say).map((text): StoryLine => ({ event, time, kind: 'state', text })),
    { event, time, kind: 'violation', text: sentence ? `${invariant}: ${sentence}` : invariant },
  ];
}
