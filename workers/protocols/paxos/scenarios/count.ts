import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { violates } from '../../shared/scenarios/builder.ts';
import { clientsOf, meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { paxosOn, paxosScenario } from './build.ts';

const servers = serversOf(3);
const clients = clientsOf(2);

/**
 * A scenario small enough for exhaustive model checking: three servers with all roles, and two clients that propose one
 * value each.
 */
export const count: Scenario = paxosScenario({
  id: 'paxos-count',
  text: {
    en: {
      title: 'Paxos: model checking three servers',
      watch:
        'Three servers propose, accept and learn; two clients each propose a different value. The system is small enough to check every state it can reach.',
      try: 'Turn off the rule that an answer to Prepare is a promise, and try every order: the shortest way to a disagreement is found.',
    },
    zh: {
      title: 'Paxos：对三个节点做模型检测',
      watch: '三台服务器都能提议、接受和学习；两个客户端各提议一个值。系统足够小，可以检查它能到达的每一个状态。',
      try: '关掉“答复准备请求即作出承诺”这条规则，然后穷举所有顺序：会找到导致分歧的最短路径。',
    },
  },
  suggestion: { bugs: ['no-promise'], open: 'explore', expect: [violates('paxos.agreement')] },
  topology: { nodes: nodesOf([...servers, ...clients]), links: meshOf([...servers, ...clients]) },
  processes: [paxosOn([...servers, ...clients], { acceptors: servers, clients, refusals: false, timeout: 0 })],
  parameters: [
    {
      name: 'servers',
      type: 'integer',
      minimum: 1,
      maximum: 9,
      default: 3,
      sets: [],
      counts: { protocol: 'paxos', config: 'acceptors' },
    },
    {
      name: 'clients',
      type: 'integer',
      minimum: 1,
      maximum: 9,
      default: 2,
      sets: [],
      counts: { protocol: 'paxos', config: 'clients' },
    },
  ],
  horizon: SECOND,
  opening: { time: MILLISECOND, speed: 0.005 },
});
