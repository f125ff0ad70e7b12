/** The answer to "what does this change do?": the difference between the same run without and with the change. */
import type { JsonObject } from '../../util/json.ts';
import type { NoteArgs } from '../event.ts';
import type { summaryFields } from '../headline.ts';
import type { Nanoseconds } from '../time.ts';
import type { NodeId } from '../topology.ts';
import type { InEachLanguage } from './language.ts';
import type { LessonText } from './lesson.ts';
import { formatReliability } from '../../util/share.ts';

/** The number of figures shown beneath an answer. */
export const FIGURES_SHOWN = 3;

/** The keys of an `AnswerFigure` that select its source. A figure has at most one of them. */
export const figureSources = ['metric', 'since', 'count', 'first', 'last', 'sent', 'role', 'number', 'route'] as const;

/** A figure that a scenario measures in both runs. The end of its name is its unit, as in `chosenMs`. */
export type AnswerFigure = {
  readonly name: string;
  readonly label?: LessonText;
  /** A figure of the whole run, named as in `expect`. Default: the one that is called `name`. */
  readonly metric?: string;
  /** A figure of the headline, over the time from the action on. */
  readonly since?: (typeof summaryFields)[number];
  /** How often this note is written from the action on. */
  readonly count?: string;
  /** The time from the action to the first or the last such note, or the value of that note's `slot`. */
  readonly first?: string;
  readonly last?: string;
  readonly slot?: string;
  /** Only notes with these arguments count. */
  readonly slots?: JsonObject;
  /** How many messages of this protocol, or of this kind, are sent from the action on. */
  readonly sent?: string;
  /** How many running nodes have this role at the end. */
  readonly role?: string;
  /** The sum of a number that the running nodes report (`ProcessView.numbers`), at the end. */
  readonly number?: string;
  /** Only the notes, messages or number of this node count. */
  readonly node?: NodeId;
  /** The nodes through which a packet travels from the first node to the second, at the end. */
  readonly route?: readonly [from: NodeId, to: NodeId];
};

export type FigureValue = number | string | null;

/** One figure in both runs. A figure without a `label` is a figure of the headline or a protocol's metric. */
export type ComparedFigure = {
  readonly name: string;
  readonly label?: LessonText;
  readonly without: FigureValue;
  readonly with: FigureValue;
};

/** A figure's values from the action on, each with the event after which it was read. */
export type FigureHistory = readonly (readonly [event: number, value: FigureValue])[];

/** How a written answer's figure is followed during its runs: as one of their metrics, or else by its histories. */
export type FigureTrack = {
  /** The figure counts from the action, and not from the beginning of the run. */
  readonly isSinceAction: boolean;
  readonly metric: string | null;
  /** The metric's value from which the figure counts. */
  readonly atAction?: { readonly without: number; readonly with: number };
  readonly without: FigureHistory;
  readonly with: FigureHistory;
};

/** A sentence of `workers/analysis/answer/text.en.ts`. */
export type AnswerSentence = {
  readonly key: `answer.${string}`;
  readonly args: NoteArgs;
  /** The slots whose text depends on the language. */
  readonly words?: { readonly [slot: string]: InEachLanguage };
  /** It says by itself whether the run without the change ends in the same way. */
  readonly comparesRuns?: boolean;
  /** The metric, if all that it says is its value in both runs. */
  readonly counter?: string;
};

/** What a sentence is about. `unchanged`: a check or a result that is the same in both runs. */
export type Topic = 'setting' | 'check' | 'result' | 'condition' | 'work' | 'unchanged';

/** A sentence as part of an answer. Whoever chooses among sentences does so by their topic, and never by their key. */
export type Statement = AnswerSentence & { readonly about: Topic };

export function slotsOf({ args, words = {} }: AnswerSentence, language: keyof InEachLanguage): NoteArgs {
  const slots = Object.keys(words).sort();
  return { ...args, ...Object.fromEntries(slots.map((slot) => [slot, words[slot]![language]])) };
}

export type EventPlace = { readonly event: number; readonly time: Nanoseconds };

export type RunDifference = {
  /** The scenario's own answer, with the text for each of its slots; null if it does not hold in these runs. */
  readonly written: { readonly text: LessonText; readonly slots: { readonly [slot: string]: string } } | null;
  /** The differences, in generic sentences. Empty if there is a written answer. */
  readonly sentences: readonly Statement[];
  readonly figures: readonly ComparedFigure[];
  /** The worst outcome that more units have with the change, and their unit. */
  readonly worse?: { readonly outcome: 'failed' | 'overdue' | 'late'; readonly unit: string } | undefined;
  /** For a written answer: one for each of the `figures`. */
  readonly tracks?: readonly FigureTrack[];
  /** The time of the action, or 0 for a change that begins the run again. */
  readonly from: Nanoseconds;
  /** The time up to which the runs are compared. */
  readonly until: Nanoseconds;
  /** The place in the changed run at which the comparison ends. */
  readonly shownAt: EventPlace;
  /** The time at which the comparison of two long runs was broken off; null if it covers them to their end. */
  readonly stoppedAt: Nanoseconds | null;
};

/** Splits a written answer into text (at even indices) and the names of its slots (at odd indices). */
export function splitAnswer(text: string): readonly string[] {
  return text.split(/\{([^{}]+)\}/);
}

export function listAnswerSlots(text: string): string[] {
  return splitAnswer(text).filter((_piece, at) => at % 2 === 1);
}

/** Whole numbers with all digits, others with three: `1,537`, `38.7`. */
function formatDigits(value: number): string {
  if (Math.abs(value) < 100) return String(Number(value.toPrecision(3)));
  return String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ',');
}

function formatMilliseconds(value: number): string {
  if (value >= 999.5) return `${formatDigits(value / 1000)} s`;
  return value > 0 && value < 0.1 ? `${formatDigits(value * 1000)} µs` : `${formatDigits(value)} ms`;
}

function formatBytes(value: number): string {
  if (value < 10_000) return `${formatDigits(value)} B`;
  return value < 1_000_000 ? `${formatDigits(value / 1000)} kB` : `${formatDigits(value / 1_000_000)} MB`;
}

/** A figure's value with the unit that the end of its name gives. It reads the same in both languages. */
export function formatFigure(name: string, value: number | string): string {
  if (typeof value === 'string') return value;
  if (name.endsWith('Ms')) return formatMilliseconds(value);
  if (/bytes$/i.test(name)) return formatBytes(value);
  if (/PerS(econd)?$/.test(name)) return `${formatDigits(value)}/s`;
  if (name.endsWith('Percent')) return `${formatDigits(value)}%`;
  if (/(reliability|share)$/i.test(name)) return formatReliability(value);
  return formatDigits(value);
}
