import { MICROSECOND, writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import type { GUESSES } from '../scenarios/short/recorded.ts';
import type { TraceModel } from './fit/model.ts';
import type { Call } from './calls.ts';

export type Guess = (typeof GUESSES)[number];

/** A scenario that is made of a recording. */
export type Setting = {
  /** In the short form, without its texts. */
  readonly document: JsonObject;
  /** The calls that the scenario should make, and its hosts. */
  readonly calls: readonly Call[];
  readonly hosts: readonly NodeId[];
  readonly nodeOf: (host: NodeId) => NodeId;
  readonly guessed: readonly Guess[];
  readonly traced?: TraceModel;
};

/** A broker's protocol with its settings, as a capture shows them. */
export type BrokerSetup = {
  readonly protocol: string;
  readonly brokers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly config: JsonObject;
};

/** The minimum link latency, for a host whose distance is unknown. */
const LATENCY_MIN = 10 * MICROSECOND;

export function linkOf(a: string, b: string, latency: Nanoseconds): JsonObject {
  return { ends: [a, b], latency: writeDuration(Math.max(LATENCY_MIN, latency)) };
}
