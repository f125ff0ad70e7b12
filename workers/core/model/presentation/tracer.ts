/** What a protocol declares so that a user can send one unit of its work, and follow it. None of it changes a run. */
import type { Json, JsonObject } from '../../util/json.ts';
import type { Effect, NoteArgs, TapeEvent } from '../event.ts';
import type { WorldView } from '../invariant.ts';
import type { NodeId } from '../topology.ts';
import type { InEachLanguage } from './language.ts';
import type { StageView } from './stage-view.ts';

/** `copy`: after a retry, or with parallel calls, one node may hold several copies of a unit. */
export type TracedNote = { readonly key: string; readonly args: NoteArgs; readonly copy?: string | undefined };

export type Send = Extract<Effect, { kind: 'send' }>;

/** Recognises one unit. It sees the events from the unit's start on, and may learn further names of it from them. */
export type UnitTrace = {
  /** The notes and failed checks that are about the unit. It may add notes, which its tracer words. */
  read(notes: readonly TracedNote[], event: TapeEvent, worldView: WorldView): readonly TracedNote[];
  /** Whether a message of the event that was just read carries the unit, or the answer to it. */
  carries(send: Send, event: TapeEvent, worldView: WorldView): boolean;
  /** The `copy` that sends or receives a message at a node. */
  copyOf?(message: Json, node: NodeId | null): string | undefined;
  /** Whether its story goes on after the account has closed it, as that of an entry that is yet to be overwritten. */
  continuesAfterOutcome?(): boolean;
  /** The event in which its user gets what was asked for, if that takes more than the account's unit. */
  readonly end?: TapeEvent | undefined;
  /** Its outcome in the protocol's words. */
  verdict?(isDone: boolean): InEachLanguage | undefined;
  /** What the stage writes at a node, after the event that was just read. */
  label?(): { readonly node: NodeId; readonly text: InEachLanguage } | undefined;
  /** The reason for its outcome, where the protocol's state has one. */
  explain?(worldView: WorldView, isDone: boolean): InEachLanguage | null;
  /** The view that marks it. */
  view?(): StageView | undefined;
};

/**
 * What a note means to its unit: from then on it is in a `queue`, is at `work`, or has to `wait` for something else at
 * that node, as after a `retry`. A `hold` is a reason why it waits, an `obstacle` also why it fails, and at an `end` it
 * is given up. With a `fallback` it goes on without the node `to`. After a `refusal` a request has not even become a
 * unit.
 */
export type NoteRole = 'queue' | 'work' | 'wait' | 'retry' | 'hold' | 'obstacle' | 'fallback' | 'end' | 'refusal';

export type MainRequest = {
  readonly verb: 'ping' | 'request' | 'write' | 'read' | 'read-unchecked' | 'propose' | 'publish' | 'lock';
  /** What follows the verb: a value, or the id of a node. */
  readonly value?: string;
  /** The kinds of nodes that take it. Default: all. */
  readonly glyphs?: readonly string[];
  readonly notInRoles?: readonly string[];
  /** The field of the request that may name any other node. */
  readonly nodeField?: string;
  readonly request: JsonObject;
};

export interface Tracer<Config = JsonObject> {
  /** @param key of the unit in the account of work */
  trace(key: string, all: Tracers): UnitTrace;
  /** What the keys of one message share, if it has one for each receiver or stage. */
  nameOf?(key: string): string;
  /** @param number counts the run's requests, from 1 */
  requests?(node: NodeId, config: Config, number: number, nodes: readonly NodeId[]): readonly MainRequest[];
  /** For a node that queues its user's requests: the key of this one, if a note says that it now begins. */
  begins?(request: Json, note: TracedNote): string | undefined;
  /** The notes with which a node meets a user's request, where its own do not say why it refuses. */
  readRequest?(notes: readonly TracedNote[], node: NodeId | null): readonly TracedNote[];
  /** By the checks that report a confirmed unit as lost: its key. */
  readonly losses?: { readonly [invariant: string]: (args: NoteArgs) => string };
  readonly roles?: { readonly [note: string]: NoteRole };
  /** Sentences that speak of the unit, by a note's key or by `KEY_FORM`. With null, the note is no step. */
  readonly sentences?: { readonly [note: string]: InEachLanguage | null };
}

/** By the name of a protocol. */
export type Tracers = { readonly [protocol: string]: Tracer };
