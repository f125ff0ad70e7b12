import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { clientMesh, clientsOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { clientParameters, kvOn, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);
const clients = clientsOf(3);
// They go on for as long as faults come (checks/faults.ts): trouble after the last request shows nothing.
const workload = {
  interval: 40 * MILLISECOND,
  count: 80,
  keys: ['x', 'y'],
  gets: 2,
  puts: 2,
  compareAndSets: 1,
  timeout: 200 * MILLISECOND,
};

/** Five servers and three clients that read and write two keys: what the search for bugs disturbs. */
export const chaos = raftScenario({
  id: 'raft-chaos',
  text: {
    en: {
      title: 'Raft: try to break a linearizable store',
      watch:
        'Three clients read and write two keys, replicated on five servers. Whichever servers and links fail, the clients must see one consistent store.',
      try: 'Crash the leader or cut links, and see the clients retry. Then use “Find a bug…” to test hundreds of seeds with random faults.',
    },
    zh: {
      title: 'Raft：试着破坏线性一致的存储',
      watch: '三个客户端读写两个键，数据复制在五台服务器上。无论哪些服务器或链路出故障，客户端看到的数据都必须一致。',
      try: '让领导者崩溃或切断链路，观察客户端重试。再用“找出错误…”，以随机故障测试几百个种子。',
    },
  },
  suggestion: {
    label: { en: 'Crash the leader', zh: '让领导者崩溃' },
    at: SECOND,
    do: [{ kind: 'crash', node: 'S4' }],
    expect: ['operationRetries >= 1', { kind: 'check', invariant: 'linearizability', violated: false }],
  },
  topology: {
    nodes: nodesOf([...servers, ...clients]),
    links: clientMesh(servers, clients, { latency: 2 * MILLISECOND, jitter: 3 * MILLISECOND }),
  },
  processes: [raftOn(servers, { stateMachine: 'kv', snapshotThreshold: 40 }), kvOn(servers, clients, workload)],
  parameters: [...timingParameters, ...raftParameters('preVote', 'checkQuorum'), ...clientParameters],
  horizon: 8 * SECOND,
  opening: { time: 400 * MILLISECOND, speed: 0.05, select: 'C1' },
});
