import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { raftOn } from '../public.ts';
import { raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);
const timing = {
  electionTimeoutMin: 150 * MILLISECOND,
  electionTimeoutMax: 165 * MILLISECOND,
  heartbeatInterval: 75 * MILLISECOND,
};

/** Timeouts with so little randomness that several servers ask at once. */
export const splitVote = raftScenario({
  id: 'raft-split-vote',
  text: {
    en: {
      title: 'Raft: a split vote',
      watch:
        'The election timeouts differ by at most 15 ms, but a message takes 20 ms: several servers become candidates, and for five terms none gets three votes.',
      try: 'Play until a term ends without a leader. Then set the longest election timeout to 300 ms and compare.',
    },
    zh: {
      title: 'Raft：选票被瓜分',
      watch:
        '各服务器的选举超时最多相差 15 ms，而一条消息要走 20 ms：几台服务器同时成为候选者，连续五个任期都没有一台得到三票。',
      try: '继续播放，直到出现一个没有选出领导者的任期。再把“最长选举超时”改为 300 ms，比较结果。',
    },
  },
  suggestion: { set: { electionTimeoutMax: 300 * MILLISECOND }, expect: ['electionTimeMeanMs < 0.5 * before'] },
  topology: { nodes: nodesOf(servers), links: meshOf(servers, { latency: 20 * MILLISECOND, jitter: 2 * MILLISECOND }) },
  processes: [raftOn(servers, timing)],
  parameters: timingParameters,
  horizon: 10 * SECOND,
  opening: { time: 140 * MILLISECOND, speed: 0.02 },
});
