/** The one index of the built-in scenarios, for the gallery, the palette and `netsplit list --search`. */
import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch';
import type { Family } from '../../core/model/presentation/family.ts';
import type { CourseLesson } from '../../core/model/presentation/lesson.ts';
import type { Topic } from '../../core/model/presentation/topic.ts';
import type { Scenario } from '../../core/model/scenario.ts';

export type Found = {
  /** The topic that has the query as one of its names. */
  readonly topic: Topic | null;
  /** The best first. */
  readonly scenarios: readonly Scenario[];
  /** No scenario has all words of the query; these have some. */
  readonly isPartial: boolean;
};

/** The scenarios of a topic, the introductory one first. */
export function scenariosOf({ scenarios: ids, protocol }: Topic, { scenarios }: Family): readonly Scenario[] {
  const named = ids.flatMap((id) => scenarios.filter((scenario) => scenario.id === id));
  const running = scenarios.filter(({ processes }) => processes.some((process) => process.protocol === protocol));
  return [...new Set([...named, ...running])];
}

/** A lesson counts as found only if its scenario is among this many of the best. */
const LEADING = 6;

/** The lessons on the best scenarios of a search, the best first. */
export function lessonsAmong({ scenarios }: Found, course: readonly CourseLesson[]): readonly CourseLesson[] {
  return scenarios.slice(0, LEADING).flatMap(({ id }) => course.filter(({ scenario }) => scenario === id));
}

function namesOf({ name, aliases }: Topic): readonly string[] {
  return [name.en, name.zh, ...aliases.split(',')];
}

function folded(text: string): string {
  return text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase();
}

/** Without case, spaces, hyphens and slashes: `Pub/Sub` is `pubsub`. */
function squeezed(text: string): string {
  return folded(text).replaceAll(/[^\p{L}\p{N}]/gu, '');
}

/** Words; of Chinese, which has no spaces, each pair of characters between the particles “of” and “and”. */
function tokensOf(text: string): string[] {
  const spaced = folded(text).replaceAll(/[的与和]/g, ' ');
  const runs = spaced.match(/\p{Script=Han}+|[^\P{L}\p{Script=Han}]+\d*|\d+[a-z]*/gu) ?? [];
  return runs.flatMap((run) =>
    /\p{Script=Han}/u.test(run) && run.length > 2
      ? Array.from({ length: run.length - 1 }, (_pair, at) => run.slice(at, at + 2))
      : [run],
  );
}

/** Words of a question that name no subject. */
const fillers = new Set(
  [
    'a an the of in on to for and or vs is are does do how what why my with',
    'algorithm algorithms protocol protocols principles introduction overview',
    '算法 协议 什么 原理 概述 基本 概念',
  ].flatMap((words) => words.split(' ')),
);

/** `clocks` finds `clock`. Short words are left alone, since most are abbreviations such as DNS. */
function singular(word: string): string {
  return word.replace(/(?<=[a-z]{3}[^s])s$/, '');
}

type Placed = { readonly topic: Topic; readonly scenarios: readonly Scenario[] };

function documentOf(scenario: Scenario, family: Family, topics: readonly Placed[]) {
  const { id, text, processes, parameters } = scenario;
  const names = topics.filter(({ scenarios }) => scenarios.includes(scenario)).flatMap(({ topic }) => namesOf(topic));
  const settings = [...parameters.map(({ name }) => name), ...processes.flatMap(({ config }) => Object.keys(config))];
  return {
    id,
    title: `${text.en.title} ${text.zh.title}`,
    topics: [...names, ...names.map(squeezed), family.name.en, family.name.zh, id].join(' '),
    settings: [...settings, ...settings.map((name) => name.replaceAll(/[A-Z]/g, ' $&'))].join(' '),
    text: [text.en.watch, text.zh.watch, text.en.try, text.zh.try, ...processes.map(({ protocol }) => protocol)].join(
      ' ',
    ),
  };
}

/** A short word with one wrong letter is usually a different word. */
function typosAllowed(word: string): number {
  return word.length >= 8 ? 2 : word.length >= 5 ? 1 : 0;
}

/** The word, and its variants with two adjacent letters swapped, which would otherwise count as two typos. */
function withSwaps(word: string): readonly string[] {
  if (!/^[a-z]{4,7}$/.test(word)) return [word];
  const swapAt = (at: number): string => word.slice(0, at) + word[at + 1] + word[at] + word.slice(at + 2);
  return [word, ...Array.from({ length: word.length - 1 }, (_swap, at) => swapAt(at))];
}

/** The words as they are typed, the last one perhaps unfinished; or else with typos. */
function withAllWords(index: MiniSearch, query: string, options: SearchOptions): readonly SearchResult[] {
  const exact = index.search(query, { ...options, prefix: (_word, at, all) => at === all.length - 1 });
  if (exact.length > 0) return exact;
  const queries = tokensOf(query)
    .filter((word) => !fillers.has(word))
    .map((word) => ({
      combineWith: 'OR' as const,
      queries: [word, { queries: withSwaps(word).slice(1), combineWith: 'OR' as const, fuzzy: 0 }],
    }));
  return index.search({ combineWith: 'AND', queries }, { ...options, fuzzy: typosAllowed });
}

/** A scenario with less than this share of the best score has only a common word of the query. */
const SCORE_SHARE_MIN = 0.25;

/** The parts of a compound or of a sentence: rare words, and several words, count most. */
function withSomeWords(index: MiniSearch, query: string, options: SearchOptions): readonly SearchResult[] {
  const stems = folded(query).replaceAll(/(ing|ed)\b/g, '');
  const results = index.search(`${query} ${stems}`, { ...options, combineWith: 'OR' });
  return results.filter(({ score }) => score >= SCORE_SHARE_MIN * results[0]!.score);
}

/** Longer queries are cut. */
const QUERY_MAX = 200;

/** @returns a search that lists the scenarios of the topic of that name, and then those that have all words, or else some */
export function searchOf(families: readonly Family[]): (query: string) => Found {
  const topics = families.flatMap((family) =>
    (family.topics ?? []).map((topic): Placed => ({ topic, scenarios: scenariosOf(topic, family) })),
  );
  const byId = new Map(families.flatMap(({ scenarios }) => scenarios.map((scenario) => [scenario.id, scenario])));
  const index = new MiniSearch({
    fields: ['title', 'topics', 'settings', 'text'],
    tokenize: tokensOf,
    processTerm: (term) => (fillers.has(term) ? null : singular(term)),
    searchOptions: { boost: { title: 4, topics: 3, settings: 2 }, combineWith: 'AND' },
  });
  index.addAll(families.flatMap((family) => family.scenarios.map((scenario) => documentOf(scenario, family, topics))));
  // The introductory scenario of a topic wins among equals.
  const introductions = new Set(topics.filter(({ topic }) => topic.listed).map(({ scenarios }) => scenarios[0]?.id));
  const boostDocument = (id: string): number => (introductions.has(id) ? 2 : 1);
  const scenariosIn = (results: readonly SearchResult[]): readonly Scenario[] =>
    results.map(({ id }) => byId.get(String(id))!);
  return (typed) => {
    const query = typed.slice(0, QUERY_MAX);
    const words = query.replace(/(算法|协议)\s*$/, '').split(/\s+/);
    const name = squeezed(words.filter((word) => !fillers.has(folded(word))).join(''));
    const named = topics
      .filter(({ topic }) => namesOf(topic).some((other) => [name, squeezed(query)].includes(squeezed(other))))
      // A topic's own name counts more than another one's alias.
      .toSorted((a, b) => Number(isCalled(b.topic, name)) - Number(isCalled(a.topic, name)));
    const withAll = scenariosIn(withAllWords(index, query, { boostDocument }));
    const scenarios = new Set([...named.flatMap((placed) => placed.scenarios), ...withAll]);
    if (scenarios.size > 0) return { topic: named[0]?.topic ?? null, scenarios: [...scenarios], isPartial: false };
    return { topic: null, scenarios: scenariosIn(withSomeWords(index, query, { boostDocument })), isPartial: true };
  };
}

function isCalled({ name, listed }: Topic, sought: string): boolean {
  return listed === true && (squeezed(name.en) === sought || squeezed(name.zh) === sought);
}
