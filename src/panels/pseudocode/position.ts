/** Finds the line of pseudocode that ran last. */
import type { NoteArgs, TapeEvent } from '../../../workers/core/model/event.ts';
import type { CodeLine, Listing, Pseudocode } from '../../../workers/core/model/presentation/pseudocode.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import { noteKindOf } from '../../base/protocols/appearance.ts';

type Note = { readonly key: string; readonly args: NoteArgs };

export type Position = { readonly event: TapeEvent; readonly note: Note; readonly line: CodeLine };

/** The listings and lines that apply to these settings. A note's arguments override the settings, which may have changed since. */
export function listingsOf({ listings, defaults }: Pseudocode, settings: JsonObject, note?: Note): readonly Listing[] {
  const valueOf = (name: string): unknown => note?.args[name] ?? settings[name] ?? defaults?.[name];
  const applies = ({ when = {} }: Listing | CodeLine): boolean =>
    Object.entries(when).every(([name, value]) => valueOf(name) === value);
  return listings.filter(applies).map((listing) => ({ ...listing, lines: listing.lines.filter(applies) }));
}

function lineOf(pseudocode: Pseudocode, settings: JsonObject, note: Note): CodeLine | undefined {
  const lines = listingsOf(pseudocode, settings, note).flatMap((listing) => listing.lines);
  const lineWith = (name: string): CodeLine | undefined =>
    lines.find(({ notes }) => notes?.some((key) => key === name));
  const { form } = note.args;
  return (typeof form === 'string' ? lineWith(`${note.key}:${form}`) : undefined) ?? lineWith(note.key);
}

/** Of an event's lines, the one that decided the step: the line of the heaviest note. */
function positionIn(event: TapeEvent, pseudocode: Pseudocode, settings: JsonObject): Position | null {
  const weightOf = ({ key }: Note): number => noteKindOf(key)?.weight ?? 0;
  const notes = event.effects.filter((effect) => effect.kind === 'note').toSorted((a, b) => weightOf(b) - weightOf(a));
  for (const note of notes) {
    const line = lineOf(pseudocode, settings, note);
    if (line) return { event, note, line };
  }
  return null;
}

/** The latest of the events up to number `until` in which a line ran; null if there is none. */
export function latestPosition(
  events: readonly TapeEvent[],
  until: number,
  pseudocode: Pseudocode,
  settings: JsonObject,
): Position | null {
  for (let at = events.findLastIndex(({ event }) => event <= until); at >= 0; at -= 1) {
    const position = positionIn(events[at]!, pseudocode, settings);
    // A line that ran before an action would pass for its effect.
    if (position || events[at]!.input.kind === 'intervention') return position;
  }
  return null;
}
