/** The key steps of one unit. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { FamilySteps, StepWording } from '../../core/model/presentation/key-steps.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import type { Observation } from '../key-steps/observations.ts';
import { asScripted } from '../key-steps/sentences.ts';
import { makeSteps } from '../key-steps/step.ts';
import { nameOf, slotsOf, valuesIn, wordingOf } from '../key-steps/wording.ts';
import { queueLabel, wayWords } from './sentences.ts';
import type { Trail, UnitVisit } from './trail.ts';

/** A way across a network has more stations than the answer to a fault has steps. */
const STEPS_MAX = 12;

/** After these, the way is drawn anew. */
const REPAIRS = ['action.heal', 'action.restore'];

/** Like observations, which one sentence tells. */
type Group = [Observation, ...Observation[]];

/** @returns null for a note that is no step */
function findWording(
  observation: Observation,
  { tracers = {}, sentences = {} }: FamilySteps,
): Partial<StepWording> | null {
  const name = observation.source === 'note' ? nameOf(observation) : observation.key;
  const own = [wayWords, ...Object.values(tracers).map((tracer) => tracer.sentences)].find(
    (each) => each && name in each,
  );
  if (!own) return wordingOf(observation, sentences) ?? (['note', 'check'].includes(observation.source) ? {} : null);
  const says = own[name];
  return says ? { says } : null;
}

export const isStep = (observation: Observation, wording: FamilySteps): boolean =>
  findWording(observation, wording) !== null;

export function makeStep(members: Group, setup: Setup, wording: FamilySteps): KeyStep {
  const [{ key, event }] = members;
  const words = findWording(members[0], wording) ?? {};
  const isScripted = key.startsWith('action.') && setup.scenario.interventions.some(({ id }) => id === event.by);
  const says = isScripted && words.says && { says: asScripted(words.says) };
  const chosen = { run: null, members, wording: { ...words, ...says }, isLike: () => false };
  return makeSteps([chosen], [], setup, wording.labels ?? {})[0]!;
}

function listObservations({ visits, actions }: Trail, path: readonly UnitVisit[]): Observation[] {
  const places = new Set<unknown>(
    visits.flatMap(({ node, departures }) => [node, ...departures.flatMap(({ to, flight }) => [to, flight?.link])]),
  );
  const end = visits.at(-1)?.event.event ?? -1;
  const isOnItsWay = ({ args, event }: Observation): boolean =>
    event.event <= end && [args['node'] ?? args['link'] ?? []].flat().some((id) => places.has(id));
  // Among several copies and their answers, a hop would not say which of them it forwards.
  const isOnePacket = path.every(({ departures }) => departures.length <= 1);
  const hops = path.flatMap(({ event, node, departures, isPaused }): Observation[] => {
    const to = isOnePacket && event.input.kind === 'hop' && departures[0]?.flight?.to;
    return to ? [{ source: 'note', key: isPaused ? 'hop.paused' : 'hop', args: { node, to }, event }] : [];
  });
  // Of a routing loop, only the first round is told.
  const newHops = hops.filter((hop) => hop === hops.find(({ args }) => isSameJson(args, hop.args)));
  const all = [...actions.filter(isOnItsWay), ...newHops, ...visits.flatMap(({ observations }) => observations)];
  return all.sort((a, b) => a.event.event - b.event.event);
}

/** Strips the number from a lost message's name, so that retransmissions (`Segment 45`, `Segment 46`) are alike. */
function withoutMessageNumber(observation: Observation): Observation {
  const [message = null] = String(observation.args['message']).split(' ');
  return observation.source === 'lost' ? { ...observation, args: { ...observation.args, message } } : observation;
}

/** Joins what one sentence can list, and drops what it would only repeat. An action begins a new part of the story. */
function groupLike(observations: readonly Observation[], wording: FamilySteps): Group[] {
  const groups: Group[] = [];
  const open = new Map<string, Group>();
  for (const observation of observations) {
    const words = findWording(observation, wording);
    if (!words) continue;
    if (observation.source === 'action') open.clear();
    const { same, listed } = slotsOf(words);
    const id = nameOf(observation) + valuesIn(withoutMessageNumber(observation), same);
    const group = listed.length > 0 || observation.source === 'lost' ? open.get(id) : undefined;
    // A loss after its sender has tried again is a step of its own.
    const [previous] = groups.at(-1) ?? [];
    const isNewTry =
      observation.source === 'lost' && previous?.source === 'note' && previous.event.node === observation.args['from'];
    if (!group || isNewTry) {
      const begun: Group = [observation];
      groups.push(begun);
      open.set(id, begun);
    } else if (group.every((each) => valuesIn(each, listed) !== valuesIn(observation, listed))) group.push(observation);
  }
  return groups;
}

/** Keeps `STEPS_MAX` groups. It prefers the first and the last, then new kinds, hold-ups, and the critical path. */
function chooseGroups(groups: readonly Group[], { roles }: Trail, path: readonly UnitVisit[]): Group[] {
  const critical = new Set(path.map(({ event }) => event));
  const seen = new Set<string>();
  const weighed = groups.map((group, at) => {
    const [{ source, key, event }] = group;
    const id = `${nameOf(group[0])} ${event.node}`;
    const holdsUp = source !== 'note' || ['queue', 'obstacle', 'retry'].includes(roles[key] ?? '');
    const isFirstOrLast = at === 0 || at === groups.length - 1;
    // Each criterion outweighs all later ones together.
    const criteria = [isFirstOrLast, key !== 'hop' && !seen.has(id), holdsUp, critical.has(event)];
    seen.add(id);
    return { group, weight: criteria.reduce((weight, holds) => 2 * weight + Number(holds), 0) };
  });
  const best = weighed.toSorted((a, b) => b.weight - a.weight).slice(0, STEPS_MAX);
  return weighed.filter((each) => best.includes(each)).map(({ group }) => group);
}

function listWay(visits: readonly UnitVisit[]): NonNullable<KeyStep['way']> {
  const passages = visits.flatMap(({ event: { input }, arrival, departures }) => {
    const lost = input.kind === 'drop' && arrival?.flight ? [{ ...arrival.flight, lostAt: input.position ?? 1 }] : [];
    return [...lost, ...departures.flatMap(({ flight }) => (flight ? { ...flight, lostAt: undefined } : []))];
  });
  const way = new Map<string, NonNullable<KeyStep['way']>[number]>();
  for (const { link, from, lostAt } of passages) way.set(link, { link, from, lostAt });
  return [...way.values()];
}

/** Marks the unit in the queue that it has just joined. */
function findLabel([first]: Group, { roles }: Trail, wording: FamilySteps): UnitVisit['label'] {
  const { key, args, event } = first;
  if (roles[key] !== 'queue' || !event.node) return undefined;
  const namesLength = slotsOf(findWording(first, wording) ?? {}).same.includes('waiting');
  // A broker passes a message on at once if none is ahead.
  if (!namesLength && args['waiting'] === 1) return undefined;
  return { node: event.node, text: queueLabel(namesLength ? Number(args['waiting']) - 1 : 0) };
}

function withoutNumbers(step: KeyStep | undefined): string {
  return JSON.stringify(step?.sentence, (_slot, value: unknown) => (typeof value === 'number' ? 0 : value));
}

/** The steps of a unit, in order. Each highlights the whole way so far. */
export function listSteps(trail: Trail, path: readonly UnitVisit[], setup: Setup, wording: FamilySteps): KeyStep[] {
  const groups = chooseGroups(groupLike(listObservations(trail, path), wording), trail, path);
  const steps = groups.map((group) => {
    const step = makeStep(group, setup, wording);
    const visits = trail.visits.filter(({ event }) => event.event <= step.last.event);
    const repair = trail.actions.findLast(({ key, event }) => REPAIRS.includes(key) && event.event <= step.last.event);
    // An earlier loss would be drawn on a link that works again.
    const recent = visits.filter(({ event }) => event.event > (repair?.event.event ?? -1));
    const departures = visits.flatMap((visit) => visit.departures);
    const label = visits.at(-1)?.label ?? findLabel(group, trail, wording);
    return {
      ...step,
      way: listWay(recent),
      labels: label ? [{ ...label, event: step.last.event }] : step.labels,
      nodes: [...new Set(visits.flatMap(({ node }) => node ?? []))],
      links: [...new Set(departures.flatMap(({ flight }) => flight?.link ?? []))],
      packets: [...new Set(recent.flatMap((visit) => visit.departures).map(({ packet }) => packet))],
    };
  });
  return steps
    .sort((a, b) => a.last.event - b.last.event)
    .filter((step, at) => withoutNumbers(step) !== withoutNumbers(steps[at + 1]));
}
