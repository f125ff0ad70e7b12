/** Ranks what a run does: first the heaviest kinds of happening that another run does not have. */
import type { Setup } from '../../core/kernel/world.ts';
import { STORY_WEIGHT } from '../../core/model/presentation/appearance.ts';
import { KEY_STEPS_MAX } from '../../core/model/presentation/key-steps.ts';
import { textInLanguage } from '../../core/model/presentation/lesson.ts';
import type { Happening, Reading } from './happenings.ts';
import { wordingOf, type Sentences } from './wording.ts';

/** On the scale of the notes' weights. */
const WEIGHTS = { action: 130, check: 130, lost: 55 } as const;
/** A protocol gives short sentences to the notes that carry its ideas. */
const IDEA_BONUS = 25;
const NEWS_WEIGHT = 45;
const NEWS_BONUS = 40;
const LOWER_LAYER_PENALTY = 40;
const ACTIONS_MAX = 2;
/** Routine fills up a list with fewer news than this. */
const STEPS_FEW = 4;

export type Candidate = {
  readonly happening: Happening;
  readonly kind: string;
  readonly score: number;
  readonly isNews: boolean;
};

/** The notes of a user's algorithm all have one key, and carry their own key and text. */
export function kindOf(happening: Happening, sentences: Sentences): string {
  const { key, args } = happening;
  const wording = wordingOf(happening, sentences);
  return wording ? textInLanguage('en', wording.says) : `${key} ${String(args['en' in args ? 'key' : 'form'] ?? '')}`;
}

/** A happening is news if it comes more than twice as often as in the other run: at its node, unless its step joins nodes. */
function newsAgainst(run: Reading, other: Reading, sentences: Sentences): (happening: Happening) => boolean {
  const until = Math.min(run.until, other.until);
  const nameOf = (each: Happening): string => {
    const kind = kindOf(each, sentences);
    return kind.includes('{node+}') ? kind : `${kind} ${String(each.args['node'])}`;
  };
  const surplus = new Map<string, number>();
  const add = ({ happenings }: Reading, amount: number): void => {
    for (const name of happenings.filter(({ event }) => event.time <= until).map(nameOf)) {
      surplus.set(name, (surplus.get(name) ?? 0) + amount);
    }
  };
  add(run, 1);
  add(other, -2);
  return (happening) => (surplus.get(nameOf(happening)) ?? 1) > 0;
}

/** The subject of a run is its scenario's family, or else the family of its top layer. */
function noteWeights({ scenario, registry }: Setup): ReadonlyMap<string, number> {
  const entries = scenario.processes.flatMap((spec) =>
    registry.filter(({ protocol }) => protocol.name === spec.protocol),
  );
  const subject = entries.some(({ family }) => family === scenario.family) ? scenario.family : entries.at(-1)?.family;
  return new Map(
    entries.flatMap(({ family, view }) =>
      Object.entries(view.notes).map(
        ([key, { weight }]) => [key, weight - (family === subject ? 0 : LOWER_LAYER_PENALTY)] as const,
      ),
    ),
  );
}

/** The first happening of each kind, news before routine. */
export function listCandidates(
  run: Reading,
  others: readonly Reading[],
  setup: Setup,
  sentences: Sentences,
): Candidate[] {
  const tests = others.map((other) => newsAgainst(run, other, sentences));
  const weights = noteWeights(setup);
  const weightOf = (happening: Happening): number => {
    const { source, key } = happening;
    const isWorded = wordingOf(happening, sentences) !== undefined;
    if (source === 'note') return (weights.get(key) ?? 0) + (isWorded ? IDEA_BONUS : 0);
    return isWorded || source === 'check' ? WEIGHTS[source] : 0;
  };
  const actedAt = run.happenings.find(({ source }) => source === 'action')?.event.event ?? 0;
  const best = new Map<string, Candidate & { readonly rank: number }>();
  for (const happening of run.happenings) {
    const weight = weightOf(happening);
    if (weight < STORY_WEIGHT) continue;
    const isAfter = happening.event.event >= actedAt;
    const news = happening.source === 'action' ? 1 : tests.filter((isNews) => isNews(happening)).length;
    const [kind, rank] = [kindOf(happening, sentences), 2 * news + Number(isAfter)];
    if (rank <= (best.get(kind)?.rank ?? -1)) continue;
    best.set(kind, {
      happening,
      kind,
      rank,
      score: weight + news * NEWS_BONUS,
      isNews: news > 0 && weight >= NEWS_WEIGHT,
    });
  }
  return [...best.values()];
}

/** The best candidates, at most one an event. Without an action, the routine is the story. */
export function chooseBest(candidates: readonly Candidate[], most = KEY_STEPS_MAX): Candidate[] {
  const chosen: Candidate[] = [];
  const countOf = (source: Happening['source']): number =>
    chosen.filter(({ happening }) => happening.source === source).length;
  const limits = { action: ACTIONS_MAX, check: 1, lost: 1, note: most };
  const inOrder = (a: Candidate, b: Candidate): number => a.happening.event.event - b.happening.event.event;
  const ranked = candidates.toSorted(
    (a, b) => Number(b.isNews) - Number(a.isNews) || b.score - a.score || inOrder(a, b),
  );
  for (const candidate of ranked) {
    const { source, event } = candidate.happening;
    if (chosen.length >= Math.min(most, candidate.isNews || countOf('action') === 0 ? most : STEPS_FEW)) break;
    if (countOf(source) < limits[source] && chosen.every(({ happening }) => happening.event !== event))
      chosen.push(candidate);
  }
  return chosen.sort(inOrder);
}
