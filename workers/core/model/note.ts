/**
 * Notes are a protocol's structured log messages. They connect its handlers to checks, metrics and captions. A protocol
 * declares them in its `notes.ts`, and the compiler checks writers, readers and texts against that declaration.
 */
import type { Effect, NoteArgs } from './event.ts';
import type { NodeId } from './topology.ts';

/** A kind of note. */
export type NoteKind = {
  /** The note's priority for being shown as the caption, from 0 to 100. */
  readonly weight: number;
  /** The names of the arguments that every such note has. They fill the placeholders of its caption. */
  readonly slots: readonly string[];
  /** The note means that its node has become the leader, so the timeline gets a marker. */
  readonly leads?: true;
  /**
   * Variants of the note, selected by its argument `form`, each with the names of its extra arguments. A variant uses
   * the translation keys `<key>.sentence_<form>` and `<key>.why_<form>` where they exist.
   */
  readonly forms?: { readonly [form: string]: readonly string[] };
  /** Two runs side by side share one caption if their notes have the same key and the same values in these slots. */
  readonly about?: readonly string[];
  /**
   * The slot whose value may differ when two runs share one caption. The caption's common part has the translation key
   * `<key>.both`, and each run's own part `<key>.each.<value>`.
   */
  readonly each?: string;
};

export type NoteKinds = { readonly [key: string]: NoteKind };

/** The arguments of every note, by key. Each `notes.ts` adds its own with `declare module`. */
export interface Notes {}

export type NoteKey = keyof Notes;

type Value = NoteArgs[string];
type FormOf<Kind extends NoteKind> = keyof Kind['forms'] & string;
type SlotOf<Kind extends NoteKind> = Kind['slots'][number];
type ExtraSlotOf<Kind extends NoteKind> = NonNullable<Kind['forms']>[FormOf<Kind>][number] | `${SlotOf<Kind>}Shown`;
type TypeOf<Slot, Types> = Slot extends keyof Types ? Types[Slot] : Slot extends 'node' ? NodeId : Value;

type ArgsOf<Kind extends NoteKind, Types> = { readonly [Slot in SlotOf<Kind>]: TypeOf<Slot, Types> } & {
  readonly [Slot in ExtraSlotOf<Kind> | Exclude<keyof Types, `${string}.${string}`> | 'form']?: Slot extends 'form'
    ? FormOf<Kind> | null
    : TypeOf<Slot, Types>;
};

/**
 * The arguments of a protocol's notes.
 * @template Types the types of the slots that checks and metrics read; a note that does not list such a slot may still
 * have it. A note whose slots have other types has an entry of its own, under its key.
 */
export type NotesOf<Kinds extends NoteKinds, Types = object> = {
  readonly [Key in keyof Kinds]: ArgsOf<Kinds[Key], Key extends keyof Types ? Types[Key] : Types>;
};

/** A note among the effects of an event. Its `key` narrows its `args`. */
export type Note<Key extends NoteKey = NoteKey> = {
  [Each in Key]: { readonly kind: 'note'; readonly key: Each; readonly args: Notes[Each] };
}[Key];

export type Form<Key extends NoteKey> = NonNullable<Notes[Key]['form']>;

/** The keys that begin with a protocol's name. */
export type NoteKeyOf<Name extends string> = Extract<NoteKey, `${Name}.${string}`>;

/** Whether an effect is a note: any, the one with this key, or one with any of these keys. */
export function isNote<Key extends NoteKey = NoteKey>(
  effect: Effect,
  keys?: Key | readonly Key[],
): effect is Note<Key> {
  if (effect.kind !== 'note') return false;
  return keys === undefined || (typeof keys === 'string' ? effect.key === keys : keys.includes(effect.key as Key));
}
