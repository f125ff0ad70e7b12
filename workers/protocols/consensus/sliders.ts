import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';

export const sliders: FamilySliders = {
  'raft-leader-crash': [
    {
      setting: 'electionTimeoutMax',
      label: { en: 'Longest wait for a leader', zh: '最长选举超时' },
      from: 200 * MILLISECOND,
      to: SECOND,
    },
  ],
};
