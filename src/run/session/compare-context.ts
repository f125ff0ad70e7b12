import { createContext, use } from 'react';
import type { Pair } from './pair.ts';
import type { OpenSession } from './session.ts';
import type { BranchId } from '../../../workers/service/contract.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Runs, Scenario } from '../../../workers/core/model/scenario.ts';

/** Opens and closes a second run beside the open one. */
export type Comparing = {
  /**
   * Opens a second run with other settings.
   * @param runs other protocols for the second run, on the same network
   */
  readonly compare: (set: JsonObject, runs?: Runs) => Promise<void>;
  /** Opens another branch of the same run as the second run. */
  readonly compareBranch: (branch: BranchId) => Promise<void>;
  /** Closes the second run, and keeps the focused one. */
  readonly separate: () => void;
};

/** The open run, the pair that is being compared, if any, and the functions that begin and end a comparison. */
export const CompareContext = createContext<
  Comparing & { readonly session: OpenSession | null; readonly pair: Pair | null }
>({
  session: null,
  pair: null,
  compare: async () => {},
  compareBranch: async () => {},
  separate: () => {},
});

/** The scenario that was open before the settings dialog opened this run. */
export function useScenarioBefore(): Scenario | undefined {
  const source = use(CompareContext).session?.source;
  return source?.kind === 'scenario' ? source.before : undefined;
}
