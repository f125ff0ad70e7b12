import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Session } from '../../run/state/types.ts';
import { Progress } from '../../run/progress/Progress.tsx';

/** A progress bar for a requested file, or else for the run's pending picture, including the first. */
export function Computing({ session }: { readonly session: Session }): ReactNode {
  const { simulator, store } = session;
  const awaited = useStore(store, (state) => state.awaited);
  const loading = useStore(store, ({ idle, stoppedAt }) => !idle && stoppedAt === null);
  if (awaited) return <Progress key={awaited.task} simulator={simulator} task={awaited.task} stop={awaited.stop} />;
  return loading ? (
    <Progress key="run" simulator={simulator} task="run" stop={() => void session.cancelSeek()} />
  ) : null;
}
