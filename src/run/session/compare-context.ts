import { createContext } from 'react';
import type { Pair } from './pair.ts';
import type { OpenSession } from './session.ts';
import type { BranchId } from '../../../workers/service/contract.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Runs } from '../../../workers/core/model/scenario.ts';

/** Opens and closes a second run beside the open one. */
export type Comparing = {
  /** @param runs what the second one runs on the same network, where that is something else */
  readonly compare: (set: JsonObject, runs?: Runs) => Promise<void>;
  /** The same run as it went in another branch. */
  readonly compareBranch: (branch: BranchId) => Promise<void>;
  /** The focused one of two runs goes on alone. */
  readonly separate: () => void;
};

/** The run that was opened, the two runs that are compared, if there are two, and how that begins and ends. */
export const CompareContext = createContext<
  Comparing & { readonly session: OpenSession | null; readonly pair: Pair | null }
>({
  session: null,
  pair: null,
  compare: async () => {},
  compareBranch: async () => {},
  separate: () => {},
});
