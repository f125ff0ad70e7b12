import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

export const sliders: FamilySliders = {
  // No more can be needed than there are.
  'paxos-majority': [
    { setting: 'acceptors', label: { en: 'Acceptors', zh: '接受者总数' }, from: 5, to: 7, step: 1 },
    { setting: 'quorum', label: { en: 'Needed', zh: '所需个数' }, from: 1, to: 5, step: 1 },
  ],
  'paxos-round': [slider('timeout', 'Wait for a majority', '等待多数派的时限', 20 * MILLISECOND, SECOND)],
  'paxos-back-off': [slider('backoff', 'Random wait', '随机等待', 0, 300 * MILLISECOND, 20 * MILLISECOND)],
  'paxos-multi': [slider('electionTimeoutMax', 'Longest election timeout', '最长选举超时', 200 * MILLISECOND, SECOND)],
};
