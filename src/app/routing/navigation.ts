import { createContext } from 'react';
import type { Ways } from './useSource.ts';

/** How what is open is exchanged for something else. */
export const WaysContext = createContext<Ways>({
  open: () => {},
  settle: () => {},
  startAfresh: () => {},
  goOn: () => {},
});
