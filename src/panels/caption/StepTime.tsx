import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { usePlayheadTime } from '../../run/state/useFrame.ts';
import { formatAmount } from '../charts/amounts.ts';

type Props = { readonly session: Session; readonly steps: readonly Nanoseconds[] };

/**
 * Between two steps the caption still describes the earlier one, so this label shows how long ago that step was.
 * @param steps the time of the described step, in each run
 */
export function StepTime({ session, steps }: Props): ReactNode {
  const text = useText();
  const now = usePlayheadTime(session);
  const playing = useStore(session.store, (state) => state.playing);
  if (playing || steps.length === 0 || Math.min(...steps) >= now) return null;
  const ages = new Set(steps.toSorted((a, b) => b - a).map((time) => formatAmount(now - time, 'time')));
  return <small className="steptime">{text('caption.earlier', { age: [...ages].join('–') })}</small>;
}
