import { createContext } from 'react';
import type { Pair } from '../session/pair.ts';
import type { Comparing } from '../../app/shell/useSession.ts';

/** The two runs that are compared, if there are two, and how that begins and ends. */
export const CompareContext = createContext<Comparing & { readonly pair: Pair | null }>({
  pair: null,
  compare: async () => {},
  compareBranch: async () => {},
  separate: () => {},
});
