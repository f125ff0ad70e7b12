/** Ranks what a run does: first the heaviest kinds of happening that another run does not have. */
import type { Setup } from '../../core/kernel/world.ts';
import { STORY_WEIGHT } from '../../core/model/presentation/appearance.ts';
import { KEY_STEPS_MAX } from '../../core/model/presentation/key-steps.ts';
import { hasLeadersAbove } from '../../core/model/presentation/layers.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { covers } from '../../core/model/work/state.ts';
import { deadlineAfter } from '../runs/run.ts';
import { counterpartIn, isNewsAgainst, occursIn, queueOf } from './news.ts';
import type { ComparedRun, HappeningsRead } from './reading.ts';
import { valuesIn, type Worded } from './wording.ts';

/** On the scale of the notes' weights. */
const WEIGHTS = { action: 130, check: 130, supervise: 115, lost: 110 } as const;
/** A protocol gives short sentences to the notes that carry its ideas. */
const IDEA_BONUS = 25;
/** Lighter notes stay routine, however rare they are. */
const NEWS_WEIGHT = 45;
const NEWS_BONUS = 40;
const LOWER_LAYER_PENALTY = 35;
const ACTIONS_MAX = 3;

type NoteRank = Pick<Candidate, 'isBelow'> & { readonly weight: number; readonly isTransport: boolean };

/** A happening that may become a step. */
export type Candidate = Worded & {
  readonly score: number;
  readonly isNews: boolean;
  /** Its like in the other run, if that comes much sooner or later. */
  readonly counterpart: Worded | undefined;
  /** A note of a layer below the subject, such as TCP under a broker. */
  readonly isBelow: boolean;
};

type Ranked = Candidate & { readonly rank: number };

/** The stage does not draw what has an internal name, such as `__consumer_offsets`. */
const isInternal = (name: unknown): boolean => typeof name === 'string' && name.startsWith('__');

/**
 * The weights of a run's notes. Its subject is its scenario's family, and the family of its top layer.
 * @param followed nodes whose top layers are subjects too, such as the Raft servers of a system
 */
function listNotes({ scenario, registry }: Setup, followed: readonly NodeId[] = []): ReadonlyMap<string, NoteRank> {
  const entries = scenario.processes.flatMap((spec) =>
    registry.filter(({ protocol }) => protocol.name === spec.protocol),
  );
  const topAt = (node: NodeId) =>
    entries[scenario.processes.findLastIndex(({ nodes }) => nodes === 'all' || nodes.includes(node))];
  const subjects = [scenario.family, entries.at(-1)?.family, ...followed.map((node) => topAt(node)?.family)];
  // The leader of a log below a broker would be taken for the leader of a partition.
  const appearanceOf = (name: string) => entries.find(({ protocol }) => protocol.name === name)?.view;
  const told = entries.filter(({ protocol }) => !hasLeadersAbove(scenario, protocol.name, appearanceOf));
  const ranks = new Map<string, NoteRank>();
  for (const { family, view, protocol } of told) {
    for (const [key, { weight, leads }] of Object.entries(view.notes)) {
      // An answer tells who leads in any layer.
      const isBelow = !subjects.includes(family) && !leads;
      // Without TCP, the kernel's own connections carry the messages.
      const isTransport = (isBelow && !!protocol.isOperatingSystem) || key.startsWith('connection.');
      ranks.set(key, { weight, isBelow, isTransport });
    }
  }
  return ranks;
}

/** @returns 0 for a happening that is never told */
function weigh({ source, args, wording }: Worded, note: NoteRank | undefined): number {
  if (source !== 'note') return wording || source === 'check' ? WEIGHTS[source] : 0;
  if (!note || Object.values(args).some(isInternal)) return 0;
  return note.weight + (wording ? IDEA_BONUS : 0) - (note.isBelow ? LOWER_LAYER_PENALTY : 0);
}

/** How many of the nodes and values of a run's result a note's sentence names. */
function countInResult({ result, hasEnded }: HappeningsRead, happening: Worded, isNews: boolean): number {
  const { source, wording, slots, args } = happening;
  // In ongoing work, routine notes name those nodes too, and numbers match by chance.
  if (!result || source !== 'note' || !(hasEnded || isNews)) return 0;
  const values: unknown[] = Object.values(result)
    .flat()
    .filter((value) => hasEnded || typeof value === 'string');
  // A caption declares no slots, so its names stand for them.
  const named = isNews && !wording ? Object.keys(args).filter((slot) => typeof args[slot] === 'string') : slots.same;
  return [...new Set(named)].filter((slot) => values.includes(args[slot])).length;
}

/** Whether a happening comes from a timer that was set before an action and fires at its instant, so is no effect. */
function wasDue({ event: { input, time, cause } }: Worded, { event: action }: Worded): boolean {
  return input.kind === 'timer' && time === action.time && cause !== null && cause < action.event;
}

/**
 * Ranks happenings of one kind: first by the values that they have `inResult`, then by the number of runs against which
 * they are `news`, and then by whether they follow the action and name its node.
 */
function rankInKind(happening: Worded, action: Worded | undefined, news: number, inResult: number): number {
  if (action && wasDue(happening, action)) return 0;
  const target = action?.args['node'];
  const isAfter = happening.event.event >= (action?.event.event ?? 0);
  const namesTarget = isAfter && news === 0 && target !== undefined && Object.values(happening.args).includes(target);
  return 6 * inResult + 3 * news + Number(isAfter) + Number(namesTarget);
}

/** The nodes or links that an action hits, and the ends of those links. */
function listHit(action: Worded | undefined, { scenario }: Setup): unknown[] {
  const targets: unknown[] = [action?.args['node'] ?? action?.args['link'] ?? []].flat();
  return targets.flatMap((id) => [id, ...(scenario.topology.links.find((link) => link.id === id)?.ends ?? [])]);
}

const countNamed = ({ args }: Worded, hit: readonly unknown[]): number =>
  hit.filter((id) => Object.values<unknown>(args).includes(id)).length;

/** Far from the action, a retransmission may be news by chance. */
const isFar = (happening: Worded, hit: readonly unknown[]): boolean => hit.length > 0 && !countNamed(happening, hit);

/** Whether a finished job's result has a path across the changed link, and this happening names that link's ends. */
function crossesLink({ hasEnded, result = {} }: HappeningsRead, happening: Worded, hit: readonly unknown[]): boolean {
  const hasLink = (path: unknown[]) => path.some((node, at) => hit.includes(node) && hit.includes(path[at + 1]));
  return hasEnded && countNamed(happening, hit) > 1 && Object.values(result).filter(Array.isArray).some(hasLink);
}

const isInCalm = ({ calm }: HappeningsRead, { source, event }: Worded): boolean =>
  source === 'note' && calm !== undefined && covers(calm, event.time);

/** Within one rank the first happening stays, but a queue is told at its longest up to `until`. */
function outranks(happening: Worded, rank: number, best: Ranked | undefined, until: Nanoseconds): boolean {
  if (!best || rank !== best.rank) return rank > (best?.rank ?? -1);
  return happening.event.time <= until && queueOf(happening) > queueOf(best);
}

/** One happening of each kind: the first that leads to the result, or else that is news, or else that follows the action. */
export function listCandidates(
  run: HappeningsRead,
  others: readonly HappeningsRead[],
  setup: Setup,
  followed?: readonly NodeId[],
): Candidate[] {
  const newsTests = others.map((other) => isNewsAgainst(run, other));
  const counterpartOf = counterpartIn(others[0], run);
  const notes = listNotes(setup, followed);
  const action = run.happenings.find(({ source }) => source === 'action');
  const hit = listHit(action, setup);
  const answeredUntil = deadlineAfter(action?.event.time ?? 0, setup.scenario);
  const best = new Map<string, Ranked>();
  for (const happening of run.happenings) {
    const { source, key, kind, event } = happening;
    const note = notes.get(key);
    const weight = weigh(happening, note);
    if (weight <= 0 || isInCalm(run, happening) || (note?.isTransport && isFar(happening, hit))) continue;
    const counterpart = weight >= STORY_WEIGHT ? counterpartOf(happening) : undefined;
    const isAlwaysNews = source === 'action' || counterpart !== undefined;
    const news = isAlwaysNews
      ? Math.max(1, newsTests.length)
      : newsTests.filter((isNews) => weight >= NEWS_WEIGHT && isNews(happening)).length;
    // A healthy run has handshakes too.
    if (news === 0 && note?.isTransport) continue;
    const inResult = countInResult(run, happening, news > 0);
    const rank = rankInKind(happening, action, news, inResult) + Number(crossesLink(run, happening, hit));
    // A later action of the same kind is a step of its own.
    const group = source === 'action' && event.time === action?.event.time ? `first ${kind}` : kind;
    if (!outranks(happening, rank, best.get(group), answeredUntil)) continue;
    const score = weight + news * NEWS_BONUS;
    best.set(group, { ...happening, rank, score, counterpart, isNews: news + inResult > 0, isBelow: !!note?.isBelow });
  }
  return [...best.values()];
}

/**
 * Keeps the effects of an action. Other events would read as effects too.
 * @param isAlone whether the run has no other action; then the sending of a packet that it loses is kept as well
 */
export function withoutRoutine(candidates: readonly Candidate[], isAlone: boolean): readonly Candidate[] {
  const loss = candidates.find(({ source, isNews }) => isNews && source === 'lost')?.event.input;
  const hasEffects = candidates.some(({ source, isNews }) => isNews && source !== 'action');
  if (isAlone && !hasEffects) return candidates;
  const sendsLost = ({ event }: Candidate): boolean =>
    loss?.kind === 'drop' && event.effects.some((effect) => effect.kind === 'send' && effect.packet === loss.packet);
  return candidates.filter((each) => each.isNews || (isAlone && sendsLost(each)));
}

/** If the weightiest news comes a few times and moves to other nodes, as a leader may, its first and last are told. */
export function withRepetition(candidates: readonly Candidate[], { run, without }: ComparedRun): readonly Candidate[] {
  const notes = candidates.filter(({ source, isNews }) => isNews && source === 'note');
  const [top] = notes.sort((a, b) => b.score - a.score);
  // A caption need not name its node, so its repetition might differ only in a number.
  if (!top?.wording || top.isBelow) return candidates;
  const isUsual = without ? occursIn(without) : () => false;
  const repetitions = run.happenings.filter((each) => each.kind === top.kind && !isUsual(each));
  const lists = top.slots.same.filter((slot) => Array.isArray(top.args[slot]));
  const isElsewhere = (each: Worded | undefined) =>
    each && (each.topic !== top.topic || valuesIn(each, lists) !== valuesIn(top, lists));
  const other = [repetitions.at(-1), repetitions[0]].find(isElsewhere);
  if (!other || repetitions.length > KEY_STEPS_MAX) return candidates;
  return [...candidates, { ...top, ...other, counterpart: undefined }];
}

const byEvent = (a: Candidate, b: Candidate): number => a.event.event - b.event.event;

/**
 * The best candidates, at most one an event, in the order of their events.
 * @param most the limit for the story: the news, or where nothing is news, the weighty notes
 * @param least other candidates are added only up to this length
 */
export function chooseBest(candidates: readonly Candidate[], least: number, most: number): Candidate[] {
  const ranked = candidates.toSorted(
    (a, b) => Number(b.isNews) - Number(a.isNews) || b.score - a.score || byEvent(a, b),
  );
  const hasNews = candidates.some(({ isNews }) => isNews);
  const limits = { action: ACTIONS_MAX, check: 1, lost: 1, below: 2, supervise: most, note: most };
  const sourceOf = ({ isBelow, source }: Candidate): keyof typeof limits => (isBelow ? 'below' : source);
  const chosen: Candidate[] = [];
  for (const candidate of ranked) {
    const isStory = hasNews ? candidate.isNews : candidate.score >= STORY_WEIGHT;
    if (chosen.length >= (isStory ? most : least)) break;
    const source = sourceOf(candidate);
    const hasRoom = chosen.filter((each) => sourceOf(each) === source).length < limits[source];
    if (hasRoom && chosen.every(({ event }) => event !== candidate.event)) chosen.push(candidate);
  }
  return chosen.sort(byEvent);
}
