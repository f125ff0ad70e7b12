import { happens, violates } from '../../shared/scenarios/builder.ts';
import { clientsOf, meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import type { Operation } from '../kv/state.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { campaignAt, clientParameters, kvOn, raftOn } from '../public.ts';
import { raftScenario, timingParameters } from './build.ts';

const servers = serversOf(3);
const clients = clientsOf(2);
const work = {
  gets: 0,
  puts: 0,
  compareAndSets: 0,
  keys: ['x'],
  interval: 10 * MILLISECOND,
  timeout: 400 * MILLISECOND,
};

function asks(time: Nanoseconds, node: string, operation: Operation): WorkloadRequest {
  return { time, node, process: 'kv', request: { kind: 'operation', operation } };
}

/** An answer is lost, and the client asks again: with sessions that is the same request, without them another one. */
export const retry = raftScenario({
  id: 'raft-retry',
  text: {
    en: {
      title: 'Raft sessions: a retried request applies once',
      watch:
        'C1 changes x from 1 to 2, but the answer is lost at 1.52 s. C1 retries, and the store recognises the request by its session.',
      try: 'Turn “client sessions” off: the retry finds 2, so C1 is told that its change failed, yet C2 reads the changed value.',
    },
    zh: {
      title: 'Raft 会话：重试的请求只执行一次',
      watch: 'C1 把 x 从 1 改为 2，但答复在 1.52 s 丢失。C1 重试，存储根据会话识别出这是同一个请求。',
      try: '关掉“客户端会话”：重试时 x 已经是 2，C1 被告知修改失败，而 C2 读到的却是修改后的值。',
    },
  },
  suggestion: { set: { sessions: false }, expect: [violates('linearizability')] },
  topology: { nodes: nodesOf([...servers, ...clients]), links: meshOf([...servers, ...clients]) },
  processes: [raftOn(servers, { stateMachine: 'kv' }), kvOn(servers, clients, work)],
  parameters: [
    ...timingParameters,
    ...clientParameters.filter(({ name }) => name === 'sessions' || name === 'requestTimeout'),
  ],
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    asks(SECOND, 'C1', { op: 'put', key: 'x', value: '1' }),
    asks(1500 * MILLISECOND, 'C1', { op: 'cas', key: 'x', expected: '1', value: '2' }),
    asks(2500 * MILLISECOND, 'C2', { op: 'get', key: 'x' }),
  ],
  interventions: [
    happens('cut-answer', 1510 * MILLISECOND, { kind: 'cut', link: 'S1-C1', from: 'S1' }),
    happens('restore-answer', 1700 * MILLISECOND, { kind: 'restore', link: 'S1-C1' }),
  ],
  horizon: 7 * SECOND,
  opening: { time: 1495 * MILLISECOND, speed: 0.05, select: 'C1' },
});
