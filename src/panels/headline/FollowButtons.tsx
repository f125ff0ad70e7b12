import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { HeadlineReading } from '../../../workers/core/model/headline.ts';
import type { FollowQuery } from '../../../workers/service/contract.ts';
import { FollowButton } from '../follow/FollowButton.tsx';
import { RunLabel } from '../settings/RunLabel.tsx';
import type { Session, SessionState } from '../../run/state/types.ts';

type Query = Extract<FollowQuery, { example: string }>;

/** The requests that a figure offers to follow: harmed ones of the whole run, or a slow and a typical recent one. */
function listExamples(
  figure: string,
  { recent, done, failed, overdue, time }: HeadlineReading,
  lostAt: number,
): Query[] {
  const { period } = recent;
  const occurs = { failed: failed > 0, overdue: overdue > 0, lost: lostAt <= time };
  const harms = (['failed', 'overdue', 'lost'] as const).filter((example) => occurs[example]);
  if (figure === 'reliability') return harms.map((example) => ({ example, from: 0, to: time }));
  if (figure !== 'delay') return [];
  if (recent.delayP99Ms === null) return done > 0 ? [{ example: 'slowest', from: 0, to: time }] : [];
  return [{ example: 'slowest', ...period }, ...(recent.done > 0 ? [{ example: 'typical', ...period } as const] : [])];
}

/** The time at which a check reports a request or message as lost; Infinity if none does. */
function timeOfFirstLoss({ index, requestOffers }: SessionState): number {
  const checks = [...(index?.losses ?? []), ...(index?.violations ?? [])];
  return Math.min(...checks.flatMap(({ invariant, time }) => (requestOffers?.losses?.includes(invariant) ? time : [])));
}

type Props = {
  readonly session: Session;
  readonly figure: string;
  readonly reading: HeadlineReading | null | undefined;
};

/** Leads from a figure to one of the requests behind it. */
export function FollowButtons({ session, figure, reading }: Props): ReactNode {
  const canFollow = useStore(session.store, ({ requestOffers }) => requestOffers?.canFollow);
  const lostAt = useStore(session.store, timeOfFirstLoss);
  const examples = canFollow && reading ? listExamples(figure, reading, lostAt) : [];
  if (examples.length === 0) return null;
  return (
    <div className="followbuttons">
      <RunLabel session={session} />
      {examples.map((query) => (
        <FollowButton key={query.example} session={session} query={query} />
      ))}
    </div>
  );
}
