import { createContext } from 'react';

/** Whether the stage is Present's picture, which has no drawer and no inspector beside it. */
export const PresentedContext = createContext(false);
