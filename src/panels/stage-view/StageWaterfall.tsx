import { useCallback, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { SECOND } from '../../../workers/core/model/time.ts';
import { useText } from '../../base/i18n/text.ts';
import { findBranch } from '../../run/state/branches.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { Waterfall } from '../charts/Waterfall.tsx';
import { DelayWaterfall } from '../follow/DelayWaterfall.tsx';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';

/** The delay waterfall of a recorded request, or else of one from the last whole second, so that it stays readable. */
export function StageWaterfall({ session, view }: StageViewProps): ReactNode {
  const text = useText();
  const { simulator, store } = session;
  const run = useStore(store, ({ info }) => info.run);
  const { branch = 0, work, waterfalls = [] } = useMeasures(session) ?? {};
  const { time = 0, lastOfferedAt = 0, lastDoneAt, overdue = 0 } = work?.headline ?? {};
  // A request from before the last action would pass for its effect.
  const actedAt = useStore(store, ({ branches }) => findBranch(branches, branch)?.forkTime ?? 0);
  const lastActivityAt = overdue > 0 ? time : Math.max(lastOfferedAt, lastDoneAt ?? 0, actedAt);
  const to = Math.floor(Math.min(time, lastActivityAt + SECOND) / SECOND) * SECOND;
  const example = view.id === 'slowest' || view.id === 'failed' ? view.id : 'typical';
  const ask = useCallback(async () => {
    const followed = await simulator.follow(run, branch, {
      example,
      from: Math.max(0, to - SECOND),
      to,
      isForView: true,
    });
    const exampleByOutcome = {
      failed: 'failed',
      waiting: 'waiting',
      done: example === 'failed' ? 'typical' : example,
    } as const;
    return followed && { spans: followed.spans, example: exampleByOutcome[followed.outcome], to, branch };
  }, [simulator, run, branch, to, example]);
  const found = useAsync(session, ask);
  const [shown, show] = useState(found);
  if (found !== undefined && found !== shown) show(found);
  const recorded = waterfalls.find(({ which }) => which === view.id) ?? waterfalls[0];
  if (recorded) return <Waterfall requests={[recorded]} run={null} />;
  if (shown?.branch !== branch) return <NothingYet session={session} view={view} />;
  const title = text(`follow.of.${shown.example}`, { from: shown.to / SECOND - 1, to: shown.to / SECOND });
  return <DelayWaterfall spans={shown.spans} title={title} />;
}
