/** Ranks what a run does: first the heaviest kinds of happening that another run does not have. */
import type { Setup } from '../../core/kernel/world.ts';
import { STORY_WEIGHT } from '../../core/model/presentation/appearance.ts';
import { KEY_STEPS_MAX } from '../../core/model/presentation/key-steps.ts';
import { hasLeadersAbove } from '../../core/model/presentation/layers.ts';
import { textInLanguage } from '../../core/model/presentation/lesson.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { covers } from '../../core/model/work/state.ts';
import type { Happening, HappeningsRead } from './happenings.ts';
import { slotsOf, valuesIn, wordingOf, type Sentences } from './wording.ts';

/** On the scale of the notes' weights. */
const WEIGHTS = { action: 130, check: 130, lost: 110, stuck: 90 } as const;
/** A protocol gives short sentences to the notes that carry its ideas. */
const IDEA_BONUS = 25;
/** Lighter notes stay routine, however rare they are. */
const NEWS_WEIGHT = 45;
const NEWS_BONUS = 40;
const LOWER_LAYER_PENALTY = 35;
const ACTIONS_MAX = 3;

type NoteRank = Pick<Candidate, 'isBelow'> & { readonly weight: number; readonly isTransport: boolean };

export type Candidate = {
  readonly happening: Happening;
  readonly kind: string;
  readonly score: number;
  readonly isNews: boolean;
  /** When the other run has this, if that is much sooner or later. */
  readonly usualTime: Nanoseconds | undefined;
  /** A note of a layer below the subject, such as TCP under a broker. */
  readonly isBelow: boolean;
};

/** A happening's kind: its sentence, or else its key and form. The notes of a user's code carry their key in `args`. */
export function kindOf(happening: Happening, sentences: Sentences): string {
  const { key, args } = happening;
  const wording = wordingOf(happening, sentences);
  return wording ? textInLanguage('en', wording.says) : `${key} ${String(args['en' in args ? 'key' : 'form'] ?? '')}`;
}

/** Whom a happening is about: its node, or in a step that joins nodes, the names that they share. */
function subjectOf(happening: Happening, sentences: Sentences): string {
  const wording = wordingOf(happening, sentences);
  const slots = wording && slotsOf(wording);
  if (!slots?.listed.includes('node')) return String(happening.args['node']);
  return slots.same
    .map((slot) => happening.args[slot])
    .filter((value) => typeof value === 'string' && Number.isNaN(Number(value)))
    .join();
}

/** Gives a key that happenings of the same kind and subject share. */
const likenessKey = (sentences: Sentences) => (each: Happening) =>
  `${kindOf(each, sentences)} ${subjectOf(each, sentences)}`;

/** Tests whether a run has the same happening at the same time. */
export function occursIn({ happenings }: HappeningsRead): (happening: Happening) => boolean {
  const nameOf = ({ key, args, event }: Happening): string => `${event.time} ${key} ${String(args['node'])}`;
  const names = new Set(happenings.map(nameOf));
  return (happening) => names.has(nameOf(happening));
}

/** Tests whether the other run has a happening too. News that spreads in both may reach some nodes at other times. */
export function happensAnyway(run: HappeningsRead, other: HappeningsRead, sentences: Sentences) {
  const isInOther = occursIn(other);
  const newsOf = (happening: Happening): string | null => {
    const slots = slotsOf(wordingOf(happening, sentences) ?? {}).listed.filter((slot) => slot !== 'node');
    return slots.length > 0 ? `${kindOf(happening, sentences)} ${valuesIn(happening, slots)}` : null;
  };
  const usual = new Set<string | null>(run.happenings.filter(isInOther).flatMap((each) => newsOf(each) ?? []));
  return (happening: Happening): boolean => isInOther(happening) || usual.has(newsOf(happening));
}

/** The length of the queue that a happening's sentence tells. */
function queueOf(happening: Happening, sentences: Sentences): number | undefined {
  const { waiting } = happening.args;
  if (typeof waiting !== 'number') return undefined;
  return slotsOf(wordingOf(happening, sentences) ?? {}).same.includes('waiting') ? waiting : undefined;
}

/**
 * A happening is news if the other run lacks it, and has at most half as many of its like. A queue is news once it is
 * over twice as long as it gets there; a single request waits by chance.
 */
function newsAgainst(
  run: HappeningsRead,
  other: HappeningsRead,
  sentences: Sentences,
): (happening: Happening) => boolean {
  const until = Math.min(run.until, other.until);
  const nameOf = likenessKey(sentences);
  const surplus = new Map<string, number>();
  const add = ({ happenings }: HappeningsRead, amount: number): void => {
    for (const name of happenings.filter(({ event }) => event.time <= until).map(nameOf)) {
      surplus.set(name, (surplus.get(name) ?? 0) + amount);
    }
  };
  add(run, 1);
  add(other, -2);
  const longest = new Map<string, number>();
  for (const each of other.happenings) {
    const queue = queueOf(each, sentences);
    if (queue) longest.set(nameOf(each), Math.max(queue, longest.get(nameOf(each)) ?? 0));
  }
  const isInOther = occursIn(other);
  return (happening) => {
    const name = nameOf(happening);
    const queue = queueOf(happening, sentences);
    return queue ? queue > 2 * (longest.get(name) ?? 1) : (surplus.get(name) ?? 0) >= 0 && !isInOther(happening);
  };
}

/** For what happens once in each run, and over a second apart: its time in the other run. */
function shiftAgainst(run: HappeningsRead, other: HappeningsRead | undefined, sentences: Sentences) {
  const nameOf = likenessKey(sentences);
  const [own, usual] = [run, other].map((reading) => {
    const times = new Map<string, Nanoseconds | undefined>();
    for (const each of reading?.happenings.filter(({ source }) => source === 'note') ?? []) {
      const name = nameOf(each);
      times.set(name, times.has(name) ? undefined : each.event.time);
    }
    return times;
  });
  const shifted = [...own!].filter(
    ([name, time]) => time !== undefined && Math.abs(time - (usual!.get(name) ?? time)) > SECOND,
  );
  const times = new Map(shifted.map(([name]) => [name, usual!.get(name)]));
  return (happening: Happening): Nanoseconds | undefined => times.get(nameOf(happening));
}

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
  return new Map(
    told.flatMap(({ family, view, protocol }) => {
      return Object.entries(view.notes).map(([key, { weight, leads }]) => {
        // An answer tells who leads in any layer.
        const isBelow = !subjects.includes(family) && !leads;
        // Without TCP, the kernel's own connections carry the messages.
        const isTransport = (isBelow && !!protocol.isOperatingSystem) || key.startsWith('connection.');
        return [key, { weight, isBelow, isTransport }] as const;
      });
    }),
  );
}

function weigh(happening: Happening, note: NoteRank | undefined, sentences: Sentences): number {
  const { source, args } = happening;
  const isWorded = wordingOf(happening, sentences) !== undefined;
  if (source !== 'note') return isWorded || source === 'check' ? WEIGHTS[source] : 0;
  if (!note || Object.values(args).some(isInternal)) return 0;
  return note.isBelow ? note.weight - LOWER_LAYER_PENALTY : note.weight + (isWorded ? IDEA_BONUS : 0);
}

/** How many of the nodes and values of a run's result a happening's sentence names. */
function countShared({ result }: HappeningsRead, happening: Happening, sentences: Sentences): number {
  if (!result) return 0;
  const slots = new Set(slotsOf(wordingOf(happening, sentences) ?? {}).same);
  return [...slots].filter((slot) => Object.values(result).some((value) => value === happening.args[slot])).length;
}

/** Whether a happening comes from a timer that was set before an action and fires at its instant, so is no effect. */
function wasDue({ event: { input, time, cause } }: Happening, { event: action }: Happening): boolean {
  return input.kind === 'timer' && time === action.time && cause !== null && cause < action.event;
}

/** Ranks happenings of one kind: by the values `shared` with the result, then as `news`, then by the action. */
function rankAmongLike(happening: Happening, action: Happening | undefined, news: number, shared: number): number {
  if (action && wasDue(happening, action)) return 0;
  const target = action?.args['node'];
  const isAfter = happening.event.event >= (action?.event.event ?? 0);
  const namesTarget = isAfter && news === 0 && target !== undefined && Object.values(happening.args).includes(target);
  return 6 * shared + 3 * news + Number(isAfter) + Number(namesTarget);
}

/** Whether a happening is told only if it is news. A healthy run also has waiting work and handshakes. */
const needsNews = ({ source }: Happening, note: NoteRank | undefined): boolean =>
  note ? note.isTransport : source === 'stuck';

/** Tests whether a happening names a node that the action hits. Elsewhere, a retransmission may be news by chance. */
function nearTo(action: Happening | undefined, { scenario }: Setup): (happening: Happening) => boolean {
  const targets: unknown[] = [action?.args['node'] ?? action?.args['link'] ?? []].flat();
  const nodes = targets.flatMap((id) => scenario.topology.links.find((link) => link.id === id)?.ends ?? id);
  return ({ args }) => nodes.length === 0 || Object.values(args).some((value) => nodes.includes(value));
}

function withoutCalm({ happenings, calm }: HappeningsRead): readonly Happening[] {
  return happenings.filter(({ source, event }) => !calm || source !== 'note' || !covers(calm, event.time));
}

/** One happening of each kind: the first that leads to the result, or else that is news, or else that follows the action. */
export function listCandidates(
  run: HappeningsRead,
  others: readonly HappeningsRead[],
  setup: Setup,
  sentences: Sentences,
  followed?: readonly NodeId[],
): Candidate[] {
  const tests = others.map((other) => newsAgainst(run, other, sentences));
  const usualTimeOf = shiftAgainst(run, others[0], sentences);
  const notes = listNotes(setup, followed);
  const action = run.happenings.find(({ source }) => source === 'action');
  const isNearAction = nearTo(action, setup);
  const best = new Map<string, Candidate & { readonly rank: number }>();
  for (const happening of withoutCalm(run)) {
    const note = notes.get(happening.key);
    const weight = weigh(happening, note, sentences);
    if (weight <= 0 || (note?.isTransport && !isNearAction(happening))) continue;
    const { source, event } = happening;
    const usualTime = weight >= STORY_WEIGHT ? usualTimeOf(happening) : undefined;
    const news =
      source === 'action' || usualTime !== undefined
        ? 1
        : tests.filter((isNews) => weight >= NEWS_WEIGHT && isNews(happening)).length;
    const kind = kindOf(happening, sentences);
    // A later action of the same kind is a step of its own.
    const slot = source === 'action' && event.time === action?.event.time ? `first ${kind}` : kind;
    const shared = source === 'note' ? countShared(run, happening, sentences) : 0;
    const rank = rankAmongLike(happening, action, news, shared);
    if (news === 0 && needsNews(happening, note)) continue;
    if (rank <= (best.get(slot)?.rank ?? -1)) continue;
    best.set(slot, {
      happening,
      kind,
      rank,
      score: weight + news * NEWS_BONUS,
      usualTime,
      isNews: news + shared > 0,
      isBelow: !!note?.isBelow,
    });
  }
  return [...best.values()];
}

/**
 * Keeps the effects of an action. Other events would read as effects too.
 * @param isAlone whether the run has no other action; then the sending of a packet that it loses is kept as well
 */
export function withoutRoutine(candidates: readonly Candidate[], isAlone: boolean): readonly Candidate[] {
  const loss = candidates.find(({ happening, isNews }) => isNews && happening.source === 'lost')?.happening.event.input;
  const hasEffects = candidates.some(({ happening, isNews }) => isNews && happening.source !== 'action');
  if (isAlone && !hasEffects) return candidates;
  const sendsLost = ({ event }: Happening): boolean =>
    loss?.kind === 'drop' && event.effects.some((effect) => effect.kind === 'send' && effect.packet === loss.packet);
  return candidates.filter(({ happening, isNews }) => isNews || (isAlone && sendsLost(happening)));
}

/** If the weightiest news comes a few times and ends at other nodes, as a change of leader may, its end is told too. */
export function withLastTurn(
  candidates: readonly Candidate[],
  run: HappeningsRead,
  sentences: Sentences,
): readonly Candidate[] {
  const notes = candidates.filter(({ happening, isNews }) => isNews && happening.source === 'note');
  const [top] = notes.sort((a, b) => b.score - a.score);
  // A caption need not name its node, so its repetition might differ only in a number.
  if (!top || !wordingOf(top.happening, sentences)) return candidates;
  const turns = run.happenings.filter((each) => kindOf(each, sentences) === top.kind);
  if (top.isBelow || turns.length > KEY_STEPS_MAX) return candidates;
  const last = turns.at(-1)!;
  const lists = slotsOf(wordingOf(last, sentences) ?? {}).same.filter((slot) => Array.isArray(last.args[slot]));
  const nodesOf = (each: Happening): string => subjectOf(each, sentences) + valuesIn(each, lists);
  const isElsewhere = nodesOf(last) !== nodesOf(top.happening);
  return isElsewhere ? [...candidates, { ...top, happening: last, usualTime: undefined }] : candidates;
}

const byEvent = (a: Candidate, b: Candidate): number => a.happening.event.event - b.happening.event.event;

/**
 * The best candidates, at most one an event.
 * @param least routine fills the list up to this length. Where nothing is news, weighty routine is the story.
 */
export function chooseBest(candidates: readonly Candidate[], least: number, most: number): Candidate[] {
  const ranked = candidates.toSorted(
    (a, b) => Number(b.isNews) - Number(a.isNews) || b.score - a.score || byEvent(a, b),
  );
  const limits = { action: ACTIONS_MAX, check: 1, lost: 1, stuck: 1, below: 2, note: most };
  const sourceOf = ({ isBelow, happening }: Candidate): keyof typeof limits => (isBelow ? 'below' : happening.source);
  const chosen: Candidate[] = [];
  for (const candidate of ranked) {
    const [source, { event }] = [sourceOf(candidate), candidate.happening];
    const isStory = ranked[0]!.isNews ? candidate.isNews : candidate.score >= STORY_WEIGHT;
    if (chosen.length >= (isStory ? most : least)) break;
    const hasRoom = chosen.filter((each) => sourceOf(each) === source).length < limits[source];
    if (hasRoom && chosen.every(({ happening }) => happening.event !== event)) chosen.push(candidate);
  }
  return chosen.sort(byEvent);
}
