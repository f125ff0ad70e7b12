import { createContext } from 'react';
import type { Navigation } from './useSource.ts';

/** How what is open is exchanged for something else. */
export const NavigationContext = createContext<Navigation>({
  open: async () => {},
  settle: () => {},
  startAfresh: () => {},
  goOn: () => {},
});
