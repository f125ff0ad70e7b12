import { useEffect, useState } from 'react';
import type { Wait } from '../../../workers/core/model/consequence.ts';
import type { Session } from '../../run/state/types.ts';
import { followSlowly } from '../../run/state/useFrame.ts';
import type { RunOnPage } from '../../run/state/runs.ts';

/** The wait after a fault through which a run is playing. */
export type Aftermath = { readonly session: Session; readonly wait: Wait };

function findAftermath(session: Session): Aftermath | null {
  const { followed, playing } = session.store.getState();
  const { event, time } = session.player.playhead;
  if (!followed || followed.isOvertaken || event < followed.fault.event || event >= followed.end.event) return null;
  const wait = playing && followed.waits.find(({ from, until }) => from <= time && time < until.time);
  // No countdown for a message in flight, which is visible on the stage.
  return wait && wait.until.input.kind !== 'receive' ? { session, wait } : null;
}

/**
 * Of two runs, the one that settles last decides.
 * @param givesWay whether another caption has priority
 */
export function useAftermath([first, second]: readonly RunOnPage[], givesWay: boolean): Aftermath | null {
  const [aftermath, setAftermath] = useState<Aftermath | null>(null);
  const [one, other] = [first!.session, second?.session];
  useEffect(() => {
    const sessions = other ? [one, other] : [one];
    const endTime = ({ store }: Session): number => store.getState().followed?.end.time ?? -1;
    const update = (): void => {
      const session = sessions.toSorted((a, b) => endTime(b) - endTime(a))[0]!;
      const next = findAftermath(session);
      setAftermath((last) => (last?.wait === next?.wait ? last : next));
    };
    const stops = sessions.flatMap((session) => [followSlowly(session, update), session.store.subscribe(update)]);
    return () => {
      for (const stop of stops) stop();
    };
  }, [one, other]);
  return givesWay ? null : aftermath;
}
