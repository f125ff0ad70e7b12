import type { JsonObject } from '../../../core/util/json.ts';
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** A protocol with its settings, as a capture shows them. */
export type Simulated = {
  readonly protocol: string;
  /** Those that take part. */
  readonly nodes: readonly NodeId[];
  /** Those that all others must reach, also where the capture did not see them speak. */
  readonly hubs?: readonly NodeId[];
  /** What it needs below it besides TCP. */
  readonly below?: readonly ProcessSpec[];
  readonly config: JsonObject;
  /** What can be chosen before a run. */
  readonly parameters: readonly string[];
};
