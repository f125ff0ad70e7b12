import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { violates } from '../../shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { raftOn } from '../public.ts';
import { raftScenario } from './build.ts';

const servers = serversOf(3);

/** As small as a cluster can be: what `explore` can go through, with one crash at any moment. */
export const small = raftScenario({
  id: 'raft-small',
  text: {
    en: {
      title: 'Raft: model checking three servers',
      watch:
        'Three servers elect a leader. “Try every order” (⋯) checks how their messages and timeouts can interleave, with one crash at any moment, up to a limit.',
      try: 'Turn off the rule that a vote is stored before it is answered, and try every order: eight steps lead to two leaders in one term.',
    },
    zh: {
      title: 'Raft：对三个节点做模型检测',
      watch:
        '三台服务器选举领导者。“穷举所有顺序”（⋯）会在搜索上限之内尝试消息和超时的各种顺序，其间任何时刻都可能有一次崩溃。',
      try: '关掉“先保存投票再答复”这条规则，然后穷举所有顺序：只需八步，同一任期就会出现两个领导者。',
    },
  },
  suggestion: { bugs: ['vote-not-persisted'], open: 'explore', expect: [violates('raft.election-safety')] },
  topology: { nodes: nodesOf(servers), links: meshOf(servers) },
  processes: [raftOn(servers)],
  allows: { crashes: 1 },
  horizon: 5 * SECOND,
  opening: { time: 150 * MILLISECOND, speed: 0.01 },
});
