import { useEffect, useState } from 'react';
import type { Wait } from '../../../workers/core/model/consequence.ts';
import type { Session } from '../../run/state/types.ts';
import { followSlowly } from '../../run/state/useFrame.ts';
import type { RunOnPage } from '../../run/state/runs.ts';

/** The playhead's phase between a fault and its result. `ahead`: the caption describes the steps as usual. */
export type Aftermath =
  | { readonly kind: 'waiting'; readonly session: Session; readonly wait: Wait }
  | { readonly kind: 'ahead'; readonly session: Session };

function findAftermath(session: Session): Aftermath | null {
  const { followed, playing } = session.store.getState();
  const { event, time } = session.player.playhead;
  if (!followed || followed.isOvertaken || event < followed.fault.event || event >= followed.end.event) return null;
  const wait = playing && followed.waits.find(({ from, until }) => from <= time && time < until.time);
  // No countdown for a message in flight, which is visible on the stage.
  if (wait && wait.until.input.kind !== 'receive') return { kind: 'waiting', session, wait };
  return followed.isOwn ? { kind: 'ahead', session } : null;
}

function isSame(a: Aftermath | null, b: Aftermath | null): boolean {
  return (
    a?.kind === b?.kind && a?.session === b?.session && (a?.kind !== 'waiting' || ('wait' in b! && a.wait === b.wait))
  );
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
      setAftermath((last) => (isSame(last, next) ? last : next));
    };
    const stops = sessions.flatMap((session) => [followSlowly(session, update), session.store.subscribe(update)]);
    return () => {
      for (const stop of stops) stop();
    };
  }, [one, other]);
  return givesWay ? null : aftermath;
}
