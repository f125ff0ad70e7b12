/** Availability in words. All results are plain text. */
import type {
  Availability,
  AvailabilityGap,
  DesignChange,
  FailureCost,
  GroupAvailability,
} from '../../../core/contract/availability.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import { translator, type InEachLanguage } from '../../../core/model/presentation/language.ts';
import { listGoals, listStatedFailures, type StatedFailure } from '../../../core/model/stated-failures.ts';
import { objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { nameUnit } from '../../runs/effect/words.ts';
import { findGoalGroup, judgeGoals, MINUTES_PER_MONTH } from './estimate.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

type Language = keyof InEachLanguage;

export const availabilityWords = (language: Language) => translator<keyof typeof en>({ en, zh }, language);

/** With two digits of what is missing: `99.86%`, `99.9931%`. More than five nines say little, and 100% is never known. */
export function formatAvailability(share: number, round = Math.floor): string {
  const steps = 10 ** Math.min(4, Math.max(1, 1 - Math.floor(Math.log10(100 * (1 - share)))));
  // Rounded down, so that a goal that is missed never seems to be met.
  return `${Math.min(99.9999, round(Number((100 * steps * share).toPrecision(12))) / steps)}%`;
}

/** `1,234`, `60`, `2.4`, `0`. */
export function formatMinutes(minutes: number): string {
  return minutes < 9.95 ? String(Number(minutes.toFixed(1))) : Math.round(minutes).toLocaleString('en');
}

/** As a file writes it: `30d`, `90s`. */
export function writePeriod(seconds: number): string {
  const sizes = Object.entries({ y: 365 * 86_400, d: 86_400, h: 3600, min: 60 });
  const [unit, size] = sizes.find(([, each]) => seconds % each === 0) ?? ['s', 1];
  return `${Number((seconds / size).toPrecision(6))}${unit}`;
}

const writeValue = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));

type Named = Pick<StatedFailure, 'fault' | 'target' | 'event'> & Pick<FailureCost, 'isOfEach' | 'isRegion'>;

/** `an instance of api crashes` */
export function nameFailure({ fault, target, event, isOfEach, isRegion }: Named, language: Language): string {
  const text = availabilityWords(language);
  const plain = { name: writeValue(event['on'] ?? target) };
  const name = isRegion ? text('availability.region', plain) : isOfEach ? text('availability.each', plain) : plain.name;
  const { [fault]: _target, from: _from, ...values } = event;
  const set = Object.entries(fault === 'set-link' ? values : objectIn(event['set'])).map(
    ([key, value]) => `${key}: ${writeValue(value)}`,
  );
  return text(`availability.failure.${isRegion && fault === 'crash' ? 'lost' : fault}`, { name, set: set.join(', ') });
}

/** Several changes in a row as one. A later value of a setting replaces an earlier one. */
export function joinChanges(changes: readonly DesignChange[]): DesignChange {
  const nameOf = (setting: string): string => setting.slice(0, setting.indexOf('='));
  const lastSetBy = new Map(changes.flatMap((change) => change.set.map((each) => [nameOf(each), change])));
  const kept = changes.filter((change) => [...lastSetBy.values()].includes(change));
  const join = (part: 'title' | 'note', language: Language, separator: string): string =>
    [...new Set(kept.map((change) => change[part][language]))].filter(Boolean).join(separator);
  const { scenario, diff } = changes.at(-1)!;
  return {
    title: {
      en: join('title', 'en', en['availability.fix.join']),
      zh: join('title', 'zh', zh['availability.fix.join']),
    },
    note: { en: join('note', 'en', ' '), zh: join('note', 'zh', '') },
    set: kept.flatMap((change) => change.set.filter((each) => lastSetBy.get(nameOf(each)) === change)),
    scenario,
    diff,
  };
}

/** The share that all clients are expected to reach. */
export function findGoal(document: JsonObject | undefined): number | null {
  const own = listGoals(document).flatMap((goal) => parseExpectation(goal) ?? []);
  const bounds = own.flatMap(({ group, bound }) => (group === null ? Number(bound) : []));
  return bounds.length > 0 ? Math.max(...bounds) : null;
}

export const writeGoal = (goal: number): string => `${Number((100 * goal).toPrecision(10))}%`;

export function askQuestion(document: JsonObject | undefined, language: Language): string {
  const [text, goal] = [availabilityWords(language), findGoal(document)];
  return goal === null ? text('availability.question') : text('availability.question.goal', { goal: writeGoal(goal) });
}

export class AvailabilitySentences {
  readonly #result: Availability;
  readonly #document: JsonObject | undefined;
  readonly #language: Language;
  readonly #text;

  constructor(result: Availability, document: JsonObject | undefined, language: Language) {
    this.#result = result;
    this.#document = document;
    this.#language = language;
    this.#text = availabilityWords(language);
  }

  /** Whether all goals are met; null without any. */
  get isMet(): boolean | null {
    const goals = listGoals(this.#document);
    return goals.length > 0 ? judgeGoals(this.#result, goals).every(({ met }) => met) : null;
  }

  share({ availability }: GroupAvailability = this.#result.groups[0]!): string {
    const share = formatAvailability(availability);
    const isOpenEnded = this.#result.gaps.some(({ kind }) => kind !== 'unreached');
    return isOpenEnded ? this.#text('availability.at-most', { share }) : share;
  }

  /** The share of each group whose goal was missed before a change, by its name unless it is all clients. */
  sharesAfter(before: Availability): string {
    const missed = judgeGoals(before, listGoals(this.#document)).filter(({ met }) => !met);
    const figures = new Set(missed.flatMap(({ text }) => findGoalGroup(this.#result, text) ?? []));
    return [...figures].map((figure) => `${figure.group.name} ${this.share(figure)}`.trim()).join(', ') || this.share();
  }

  interval({ low, high }: GroupAvailability = this.#result.groups[0]!): string {
    return this.#text('availability.between', {
      low: formatAvailability(low),
      high: formatAvailability(high, Math.ceil),
    });
  }

  #slotsOf(figure: GroupAvailability) {
    const { group, badMinutesPerMonth } = figure;
    const unit = nameUnit(group.unit)[this.#language];
    const minutes = formatMinutes(badMinutesPerMonth);
    return { name: group.name, share: this.share(figure), interval: this.interval(figure), unit, minutes };
  }

  get onTime(): string {
    const sentence = this.#text('availability.on-time', this.#slotsOf(this.#result.groups[0]!));
    return sentence[0]!.toUpperCase() + sentence.slice(1);
  }

  get minutes(): string {
    const [slots, goal] = [this.#slotsOf(this.#result.groups[0]!), findGoal(this.#document)];
    if (goal === null) return this.#text('availability.minutes', slots);
    return this.#text('availability.minutes.allowed', {
      ...slots,
      allowed: formatMinutes(MINUTES_PER_MONTH * (1 - goal)),
    });
  }

  failure(cost: FailureCost): string {
    return nameFailure({ ...listStatedFailures(this.#document)[cost.index]!, ...cost }, this.#language);
  }

  /** The failures of all clients and the healthy run, the costliest first. The latter has no `cost`. */
  get rows() {
    const { failures, healthyBadMinutesPerMonth: healthy } = this.#result.groups[0]!;
    const tried = this.#result.gaps.some(({ kind }) => kind === 'outage') ? [] : failures;
    const rows = tried.map((cost) => {
      const slots = { every: writePeriod(cost.everyS), length: writePeriod(cost.forS ?? 0) };
      const when = this.#text(cost.forS === null ? 'availability.when.deploy' : 'availability.when', slots);
      return { cost, name: this.failure(cost), when, minutes: cost.badMinutesPerMonth };
    });
    const ofHealthy = { cost: null, name: this.#text('availability.healthy'), when: '', minutes: healthy };
    return [...rows, ...(healthy > 0 ? [ofHealthy] : [])].sort((a, b) => b.minutes - a.minutes);
  }

  /** A line for each consumer, and for each other group that a goal names. */
  get groups(): string[] {
    const named = listGoals(this.#document).map((goal) => findGoalGroup(this.#result, goal));
    const others = this.#result.groups
      .slice(1)
      .filter((each) => each.group.kind === 'background' || named.includes(each));
    return others.map((figure) => {
      const [worst] = figure.failures.filter(
        (each) => each.badMinutesPerMonth > Math.max(0.1, figure.badMinutesPerMonth) / 2,
      );
      const most = worst ? this.#text('availability.group.worst', { failure: this.failure(worst) }) : '';
      return `${this.#text('availability.group', this.#slotsOf(figure))} ${most}`.trim();
    });
  }

  #gap(gap: AvailabilityGap): string {
    if (gap.kind === 'outage') return this.#text('availability.gap.outage');
    const costs = gap.failures.map((index) => this.#result.groups[0]!.failures.find((each) => each.index === index)!);
    const failure = costs.map((cost) => this.failure(cost)).join(this.#text('availability.and'));
    return this.#text(`availability.gap.${gap.kind}`, {
      failure,
      time: 'afterS' in gap ? writePeriod(Math.round(gap.afterS)) : '',
    });
  }

  /** What the figures leave open. */
  get doubts(): string[] {
    const ofGoals = listGoals(this.#document).flatMap((goal) => {
      const [figure, { group: name, bound }] = [findGoalGroup(this.#result, goal), parseExpectation(goal)!];
      if (!figure) return this.#text('availability.no-group', { name: name! });
      const isClose = figure.low < Number(bound) && Number(bound) < figure.high && this.#result.gaps.length === 0;
      return isClose ? this.#text('availability.close') : [];
    });
    return [...new Set([...this.#result.gaps.map((gap) => this.#gap(gap)), ...ofGoals])];
  }

  get method(): string {
    const { combinations: count, untried, isAtPeak } = this.#result;
    const minutes = formatMinutes(Math.max(0.1, MINUTES_PER_MONTH * untried));
    return [
      count + untried > 0 && this.#text('availability.combinations', { count }),
      untried > 0 && this.#text('availability.untried', { minutes }),
      isAtPeak && this.#text('availability.peak'),
      this.#text('availability.left-out'),
    ]
      .filter(Boolean)
      .join(this.#language === 'zh' ? '' : ' ');
  }
}
