import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

const longestTimeout = slider(
  'electionTimeoutMax',
  'Longest election timeout',
  '最长选举超时',
  200 * MILLISECOND,
  SECOND,
);

const heartbeat = slider('heartbeatInterval', 'Heartbeat every', '心跳间隔', 20 * MILLISECOND, 300 * MILLISECOND);

export const sliders: FamilySliders = {
  'raft-leader-crash': [
    {
      setting: 'electionTimeoutMax',
      label: { en: 'Longest wait for a leader', zh: '最长选举超时' },
      from: 200 * MILLISECOND,
      to: SECOND,
    },
  ],
  'raft-election': [longestTimeout, heartbeat],
  'raft-split-vote': [
    slider(
      'electionTimeoutMax',
      'Longest election timeout',
      '最长选举超时',
      155 * MILLISECOND,
      400 * MILLISECOND,
      5 * MILLISECOND,
    ),
  ],
  'raft-transfer': [longestTimeout],
  'raft-snapshot': [
    slider('snapshotThreshold', 'Entries until a snapshot', '多少条日志做一次快照', 5, 200),
    slider('snapshotChunk', 'Size of a chunk', '快照分块大小', 16, 1024),
  ],
  'raft-retry': [slider('requestTimeout', 'Client’s timeout', '客户端超时', 100 * MILLISECOND, 2 * SECOND)],
  'raft-backbone': [
    slider('spfInitial', 'Wait before rerouting', '重新选路前的等待', 10 * MILLISECOND, 2 * SECOND),
    slider('electionTimeoutMax', 'Longest election timeout', '最长选举超时', 300 * MILLISECOND, 2 * SECOND),
  ],
};
