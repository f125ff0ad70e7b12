/** Finds and describes corresponding events in two side-by-side runs. Pure. */
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { Effect, TapeEvent } from '../../../workers/core/model/event.ts';
import { describe, type CaptionContext } from './describe.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';
import { heaviestNote } from './notes.ts';
import { hasText, translate } from '../../base/i18n/text.ts';
import { noteKindOf } from '../../base/protocols/appearance.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

type Note = Extract<Effect, { kind: 'note' }>;

/** How many events before the playhead are searched for a counterpart. */
const LOOKED_AT = 1_500;

function isAboutTheSame(a: Note, b: Note): boolean {
  const about = noteKindOf(a.key)?.about;
  return about !== undefined && a.key === b.key && about.every((slot) => a.args[slot] === b.args[slot]);
}

/** Whether two events are the same action: done to both runs at once. */
function isSameAction(a: TapeEvent, b: TapeEvent): boolean {
  return (
    a.input.kind === 'intervention' &&
    b.input.kind === 'intervention' &&
    a.time === b.time &&
    JSON.stringify(a.input.intervention.do) === JSON.stringify(b.input.intervention.do)
  );
}

/**
 * The other run's latest event up to `last` that is the same intervention, or has a note on the same subject; null if
 * there is none.
 * @param within the greatest age of the counterpart, which the caption describes in the present tense
 */
export function counterpartOf(event: TapeEvent, chunk: EventChunk, last: number, within = Infinity): TapeEvent | null {
  const own = heaviestNote(event)?.note;
  const from = last - chunk.opening.event - 1;
  for (let at = from; at >= Math.max(0, from - LOOKED_AT); at--) {
    const other = chunk.events[at];
    if (!other) continue;
    if (other.time < event.time - within) return null;
    const note = heaviestNote(other)?.note;
    if (isSameAction(event, other) || (own && note && isAboutTheSame(own, note))) return other;
  }
  return null;
}

/** An event, and the run in which it happened. */
export type EventOfRun = { readonly run: string; readonly event: TapeEvent; readonly scene: CaptionContext };

/** A sentence, and the run that the sentence is about; null for both runs. */
export type CaptionLine = { readonly run: string | null; readonly line: Sentence };

export type PairDescription = {
  readonly sentences: readonly CaptionLine[];
  readonly whys: readonly CaptionLine[];
  readonly weight: number;
};

/**
 * The sentences about an event of one run, or about counterparts in two: the common subject once, then each run's
 * outcome.
 */
export function describeBoth(told: readonly EventOfRun[]): PairDescription {
  const spoken = told.map(({ run, event, scene }) => ({ run, event, ...describe(event, scene) }));
  const [first] = spoken;
  const weight = Math.max(0, ...spoken.map((each) => each.weight));
  const whys = (run: boolean): readonly CaptionLine[] =>
    spoken.flatMap((each) => (each.why ? [{ run: run ? each.run : null, line: each.why }] : []));
  if (!first) return { sentences: [], whys: [], weight };
  const phrases = spoken.length > 1 ? spoken.flatMap(({ run, event }) => phraseOf(run, event) ?? []) : [];
  // Phrases can show differences in arguments that the sentence omits.
  const isAlike = phrases.length < spoken.length ? readsTheSame : saysTheSame;
  if (spoken.length > 1 && spoken.every((each) => isAlike(each.sentence, first.sentence))) {
    const same = spoken.every((each) => each.why !== null && first.why !== null && readsTheSame(each.why, first.why));
    return {
      sentences: [{ run: null, line: first.sentence }],
      whys: same ? whys(false).slice(0, 1) : whys(true),
      weight,
    };
  }
  if (phrases.length < spoken.length) {
    return { sentences: spoken.map(({ run, sentence }) => ({ run, line: sentence })), whys: whys(true), weight };
  }
  const about: Sentence = { key: runtimeKey(`${heaviestNote(first.event)?.note.key}.both`), args: first.sentence.args };
  return { sentences: [about, ...phrases].map((line) => ({ run: null, line })), whys: whys(true), weight };
}

/** Compares the rendered text, since a sentence carries all of its note's arguments, even unused ones. */
function readsTheSame(a: Sentence, b: Sentence): boolean {
  return translate(a.key, a.args) === translate(b.key, b.args);
}

function saysTheSame(a: Sentence, b: Sentence): boolean {
  return a.key === b.key && JSON.stringify(a.args) === JSON.stringify(b.args);
}

/**
 * One run's outcome of a request that both runs got, where the protocol has a text for the outcome. The variant
 * `.alone` serves where there was no other candidate.
 */
function phraseOf(run: string, event: TapeEvent): Sentence | null {
  const note = heaviestNote(event)?.note;
  const each = note && noteKindOf(note.key)?.each;
  if (!note || each === undefined) return null;
  // A candidate may have been drawn twice.
  const others = [...new Set(event.view?.choice?.among)];
  const named = `${note.key}.each.${String(note.args[each])}`;
  const key = others.length === 0 && hasText(`${named}.alone`) ? `${named}.alone` : named;
  return hasText(key) && hasText(`${note.key}.both`)
    ? { key, args: { node: event.node, ...note.args, run, others } }
    : null;
}
