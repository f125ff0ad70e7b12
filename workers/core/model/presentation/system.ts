/** The load of a system's parts, and where its requests wait. */
import type { Json } from '../../util/json.ts';
import type { TapeEvent } from '../event.ts';
import type { WorkReport } from '../headline.ts';
import type { WorldView } from '../invariant.ts';
import type { Nanoseconds } from '../time.ts';
import type { TextRef } from './view.ts';

/**
 * The utilisation of a part: the mean over its running `instances`, that of the busiest instance, and the peak of any
 * instance in one second. `waiting` includes a consumer's messages in the broker.
 */
export type PartLoad = {
  readonly name: string;
  readonly instances: number;
  readonly workers: number;
  readonly utilisation: number;
  readonly utilisationMax: number;
  readonly utilisationPeak: number;
  readonly waiting: number;
  readonly done: number;
  readonly failed: number;
};

/**
 * The part that limits a system. `count` is the number of refused requests, or, if none were refused, of those now
 * waiting.
 */
export type Bottleneck = {
  readonly name: string;
  readonly kind: 'part' | 'link';
  readonly reason:
    | 'down'
    | 'was-down'
    | 'paused'
    | 'unreachable'
    | 'leaderless'
    | 'refusing'
    | 'erring'
    | 'waiting'
    | 'pool'
    | 'busy';
  readonly count: number;
  readonly utilisation: number;
};

/** The calls per second from one part to another. `rate` includes the `retries`. */
export type PartFlow = { readonly from: string; readonly to: string; readonly rate: number; readonly retries: number };

export type SystemLoad = {
  /** The load of each part, the bottleneck first. */
  readonly parts: readonly PartLoad[];
  readonly bottleneck: Bottleneck | null;
  readonly flows: readonly PartFlow[];
  /** The bottleneck in words. */
  readonly warning: TextRef | null;
};

/** The inputs for reading a system's load. Over the `whole` run, utilisation is that of the last 60 s. */
export type SystemQuery = {
  readonly period: 'whole' | 'recent';
  readonly time: Nanoseconds;
  readonly window: Nanoseconds;
  readonly worldView: WorldView;
  readonly report: WorkReport;
  /** The nodes of the clusters that have had no leader for too long. */
  readonly leaderless: readonly string[];
};

/** A fold that measures a system's load. Its functions are given the world as well as the event. */
export interface SystemFold<Value extends Json = Json> {
  readonly on: readonly string[];
  readonly initial: Value;
  step(value: Value, event: TapeEvent, worldView: WorldView, window: Nanoseconds): Value;
  read(value: Value, query: SystemQuery): SystemLoad;
}
