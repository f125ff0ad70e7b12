/** The load on the components (parts) of a system of services, and where its requests wait. */
import type { Json } from '../../util/json.ts';
import type { TapeEvent } from '../event.ts';
import type { WorkReport } from '../headline.ts';
import type { Fold, WorldView } from '../invariant.ts';
import type { Nanoseconds } from '../time.ts';
import type { TextRef } from './process-view.ts';

/**
 * The load on one component. `utilisation` is the mean over its running instances, `utilisationMax` that of the busiest
 * instance, and `utilisationPeak` the highest of any instance in one second. For a consumer, `waiting` includes its
 * messages in the broker.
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

/** The figures of a part that expectations and `--timeseries` name, as in `db.busy`. */
export const partFields = ['instances', 'waiting', 'busy'] as const;

/** `busy` is that of the busiest instance. It is null without a running instance, or a dead part would look idle. */
export function partFigures(system: SystemLoad | null): { readonly [name: string]: number | null } {
  return Object.fromEntries(
    (system?.parts ?? []).flatMap(({ name, instances, waiting, utilisationMax }) => [
      [`${name}.instances`, instances],
      [`${name}.waiting`, waiting],
      [`${name}.busy`, instances === 0 ? null : utilisationMax],
    ]),
  );
}

/** The component or link that saturates first. */
export type Limit = {
  readonly name: string;
  readonly kind: 'part' | 'link';
  readonly reason: 'refusing' | 'connections' | 'waiting' | 'pool' | 'busy';
  readonly utilisation?: number;
  /** The instance, if one of several has most of the waiting. */
  readonly instance?: string;
};

/** The requests that failed at a component or link, and the sum of their times in its queue or beyond the usual, by sampling. */
export type Place = Pick<Limit, 'name' | 'kind'> & { readonly failed: number; readonly waited: Nanoseconds };

/** The calls from one component to another. `rate` is per second, with retries; `retries` and `failed` are counts. */
export type PartFlow = {
  readonly from: string;
  readonly to: string;
  readonly rate: number;
  readonly retries: number;
  readonly failed: number;
};

/** The number of calls that wait for their answer now, if the caller has workers. */
export type PendingCalls = { readonly pending: number };

/** `utilisation` is the share of a capacity that is in use. `load` includes the queue, and rests on so many `requests`. */
export type Saturation = Pick<Limit, 'name' | 'kind'> & Record<'utilisation' | 'load' | 'requests', number>;

/** At or above this utilisation, queues grow fast. */
export const BUSY = 0.7;
/** At or above this load there is about 10% to spare at most. */
export const SATURATED = 0.86;

export type SystemLoad = {
  /** The load on each component, the limit first. */
  readonly parts: readonly PartLoad[];
  readonly places: readonly Place[];
  /** What saturates first, if anything is near that. */
  readonly limit: Limit | null;
  /** The highest load first. */
  readonly saturations: readonly Saturation[];
  /** False while the period is too short for rates, utilisations and a limit. */
  readonly hasRates: boolean;
  readonly flows: readonly (PartFlow & PendingCalls)[];
  /** The sentence on the limit. */
  readonly warning: (TextRef & { readonly args: { readonly [slot: string]: string | number } }) | null;
};

export type SystemTimes = {
  readonly window: Nanoseconds;
  /** The time within which a component answers when nothing is queued, by the settings at the start of the run. */
  readonly unloaded: (part: string) => Nanoseconds;
};

/** The inputs for computing a system's load. With `period: 'whole'`, utilisation still covers only the last 60 s. */
export type SystemQuery = SystemTimes & {
  readonly period: 'whole' | 'recent';
  readonly time: Nanoseconds;
  readonly worldView: WorldView;
  readonly report: WorkReport;
};

/** A reducer over a run's events that measures a system's load. It also gets read access to the simulation state. */
export interface SystemFold<Value extends Json = Json> extends Omit<Fold<Value>, 'step'> {
  step(value: Value, event: TapeEvent, worldView: WorldView, times: SystemTimes): Value;
  /** @param start of the period; by default that of the run */
  read(value: Value, query: SystemQuery, start?: { from: Nanoseconds; value: Value; worldView: WorldView }): SystemLoad;
}
