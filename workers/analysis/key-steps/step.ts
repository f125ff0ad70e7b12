/** Makes key steps of chosen observations: joins their like, words them, and lists what to light. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { shownArgs, type TapeEvent } from '../../core/model/event.ts';
import { wholeTopology } from '../../core/model/members.ts';
import type { StepLabel, StepLabels, StepWording } from '../../core/model/presentation/key-steps.ts';
import type { Topology } from '../../core/model/topology.ts';
import { lookUp } from '../../core/util/names.ts';
import type { Observation } from './observations.ts';
import { generalSentences } from './sentences.ts';
import { fillIn, nameOf, slotsOf, valuesIn } from './wording.ts';

/** A step that is yet to be worded. `members` are the observations that its sentence tells. */
export type Chosen<Each extends Observation = Observation> = {
  readonly run: KeyStep['run'];
  readonly members: readonly [Each, ...Each[]];
  /** Without `says`, the step shows the caption of its note. */
  readonly wording: Partial<StepWording>;
  /** Whether a later observation is of the same kind. */
  readonly isLike: (other: Each) => boolean;
};

/**
 * Adds the observations of which the same sentence is true. A later action begins another part of the story.
 * @param before the number of the event before which the step has to end
 */
function joinLike<Each extends Observation>(
  chosen: Chosen<Each>,
  all: readonly Each[],
  before: number,
): readonly Each[] {
  const { members, wording, isLike } = chosen;
  const { same, listed } = slotsOf(wording);
  if (listed.length === 0 || members.length > 1) return members;
  const [first] = members;
  const joined = new Map([[valuesIn(first, listed), first]]);
  // `first` may be a copy of its entry in `all`, but no two entries share their `args`.
  for (const other of all.slice(all.findIndex(({ args }) => args === first.args) + 1)) {
    const isLater = other.event.time > first.event.time;
    // Actions of one instant are one step, whatever happens between them.
    const isOver = first.source === 'action' ? isLater : other.event.event >= before;
    if (isOver || (other.source === 'action' && isLater)) break;
    if (!isLike(other) || valuesIn(other, same) !== valuesIn(first, same)) continue;
    if (!joined.has(valuesIn(other, listed))) joined.set(valuesIn(other, listed), other);
  }
  return [...joined.values()];
}

/** Whether one step causes a part of another, as the announcement of a dead link makes its receivers compute their routes. */
function leadsTo(causes: readonly Observation[], effects: readonly Observation[]): boolean {
  const events = new Set<unknown>(causes.map(({ event }) => event.event));
  return effects.some(({ event }) => events.has(event.cause));
}

/** If the nodes of a step pass a message on among themselves: the message by which each has first heard. */
function findFlood(members: readonly Observation[]): TapeEvent['input'][] | undefined {
  const receivers = new Set(members.map(({ event }) => event.node));
  const informed = new Set<unknown>();
  const firsts = [];
  for (const { node, input } of members.map(({ event }) => event)) {
    if (input.kind !== 'receive') return undefined;
    informed.add(input.from);
    if (!informed.has(node)) firsts.push(input);
    informed.add(node);
  }
  return firsts.some(({ from }) => receivers.has(from)) ? firsts : undefined;
}

/** What the stage highlights for a step. */
function litBy(members: readonly Observation[], { nodes, links }: Topology) {
  const parts = findFlood(members) ?? members.flatMap(({ event }) => [event.input, ...event.effects]);
  const named = new Set<unknown>([
    ...members.flatMap(({ args, event }) => [event.node, ...Object.values(args).flat()]),
    ...parts.map((part) => 'link' in part && part.link),
  ]);
  return {
    nodes: nodes.map(({ id }) => id).filter((id) => named.has(id)),
    links: links.map(({ id }) => id).filter((id) => named.has(id)),
    packets: [...new Set(parts.flatMap((part) => ('packet' in part ? part.packet : [])))],
  };
}

function captionOf({ source, key, args }: Observation): Pick<KeyStep, 'sentence' | 'reason'> {
  const text = (name: string) => ({ key: name, args: shownArgs(args) });
  if (source !== 'check') return { sentence: text(`${key}.sentence`), reason: text(`${key}.why`) };
  return { sentence: text(String(args['sentence'] ?? `invariant.${String(args['invariant'])}.broken`)), reason: null };
}

/** A change of settings also carries its interventions, which the page tells in the words of its inspector. */
function sentenceOf(
  says: StepWording['says'],
  members: readonly Observation[],
  topology: Topology,
): KeyStep['sentence'] {
  const text = fillIn(says, members, topology);
  if (says !== generalSentences['action.configure']?.says) return text;
  const changes = members.flatMap(({ event: { input } }) => ('intervention' in input ? input.intervention.do : []));
  return { ...text, changes: changes.filter((each) => each.kind === 'configure') };
}

/** The label at an observation's node: the step's `own`, or else that of its note. */
function labelOf(observation: Observation, own: StepLabel | undefined, labels: StepLabels, topology: Topology) {
  const { args, event } = observation;
  const declared = own ?? lookUp(labels, nameOf(observation));
  const [en, zh = en] = (typeof declared === 'function' ? declared(args, event.process) : declared) ?? [''];
  if (!en || typeof args['node'] !== 'string') return [];
  return { node: args['node'], event: event.event, text: fillIn({ en, zh }, [observation], topology) };
}

const placeOf = ({ event, time }: TapeEvent): KeyStep['first'] => ({ event, time });

/** @param chosen of one run, in the order of its events */
export function makeSteps<Each extends Observation>(
  chosen: readonly Chosen<Each>[],
  all: readonly Each[],
  setup: Setup,
  labels: StepLabels,
): KeyStep[] {
  const topology = wholeTopology(setup.scenario, setup.interventions);
  const steps: KeyStep[] = [];
  const laterSteps: (readonly Each[])[] = [];
  // Backwards, because a step ends before the later ones, unless they lead to its rest. A lost packet follows from none.
  for (const each of chosen.toReversed()) {
    const allLike = joinLike(each, all, Infinity);
    const followers = laterSteps.filter((step) => !leadsTo(step, allLike));
    const members = joinLike(each, all, Math.min(...followers.map((step) => step.at(-1)!.event.event)));
    const [first] = each.members;
    const last = members.at(-1) ?? first;
    if (first.source !== 'lost') laterSteps.push(members);
    const { says, why, label } = each.wording;
    steps.unshift({
      run: each.run,
      first: placeOf(first.event),
      last: placeOf(last.event),
      ...litBy(members, topology),
      labels: members.flatMap((member) => labelOf(member, label, labels, topology)),
      ...(says === undefined ? captionOf(first) : { sentence: sentenceOf(says, members, topology), reason: null }),
      ...(why !== undefined && { reason: fillIn(why, members, topology) }),
    });
  }
  return steps.sort((a, b) => a.last.event - b.last.event);
}
