import { createContext, use } from 'react';
import type { Frame, Session } from '../../run/state/types.ts';
import type { Awaited } from './useAwaited.ts';

/** The run at the playhead, also between two events. */
export type Now = {
  readonly session: Session;
  readonly frame: Frame;
  readonly time: number;
  readonly awaited: Awaited;
};

export const NowContext = createContext<Now | null>(null);

/** For the parts of a diagram, which is drawn only once there is a frame. */
export const useNow = (): Now => use(NowContext)!;
