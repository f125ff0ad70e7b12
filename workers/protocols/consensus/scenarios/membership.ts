import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { noted, violates } from '../../shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { campaignAt, proposals } from '../public.ts';
import type { Request } from '../raft/state.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);
const topology = {
  nodes: nodesOf(servers),
  links: meshOf(servers, { latency: 15 * MILLISECOND, jitter: 5 * MILLISECOND }),
};

function asks(time: Nanoseconds, node: string, request: Request) {
  return { time, node, process: 'raft', request };
}

function started(voters: readonly string[], config: JsonObject = {}) {
  return [{ protocol: 'raft', nodes: servers, config: { voters, ...config } }];
}

/** Two servers join, and then the leader itself is removed (dissertation, chapter 4). */
export const membership = raftScenario({
  id: 'raft-membership',
  text: {
    en: {
      title: 'Raft: adding and removing servers',
      watch:
        'Three servers at first. S4 joins at 2 s and S5 at 3 s, each after its log has caught up. At 4 s the leader S1 is asked to remove itself.',
      try: 'Watch the majority grow from 2 to 3 as the new configuration enters the log. When does S1 step down, and why not earlier?',
    },
    zh: {
      title: 'Raft：增删成员',
      watch:
        '起初有三台服务器。S4 在 2 s、S5 在 3 s 请求加入，日志追上之后才成为成员。4 s 时，领导者 S1 被要求移除自己。',
      try: '观察新配置写入日志时，多数派怎样从 2 台变成 3 台。S1 什么时候退位？为什么不能更早？',
    },
  },
  suggestion: {
    label: { en: 'Follow S1 from 4 s', zh: '从 4 s 起跟踪 S1' },
    at: 4 * SECOND,
    select: 'S1',
    expect: [noted('raft.removed', { node: 'S1' })],
  },
  topology,
  processes: started(['S1', 'S2', 'S3']),
  parameters: [...timingParameters, ...raftParameters('membership')],
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    ...proposals('S1', 500 * MILLISECOND, 300 * MILLISECOND, 12),
    asks(2 * SECOND, 'S1', { kind: 'add-server', server: 'S4' }),
    asks(3 * SECOND, 'S1', { kind: 'add-server', server: 'S5' }),
    asks(4 * SECOND, 'S1', { kind: 'remove-server', server: 'S1' }),
  ],
  horizon: 10 * SECOND,
  opening: { time: 1.98 * SECOND, speed: 0.05, select: 'S1' },
});

/** Two of three servers are replaced at once, through a configuration that needs both majorities (paper, section 6). */
export const joint = raftScenario({
  id: 'raft-joint',
  text: {
    en: {
      title: 'Raft joint consensus: two majorities at once',
      watch:
        'At 2 s S1 is asked to replace the members S1, S2, S3 by S3, S4, S5. While C_old,new is in force, every decision needs a majority of both sets.',
      try: 'Cut S4 and S5 off during the change: the old majority alone can no longer decide anything.',
    },
    zh: {
      title: 'Raft 联合共识：同时需要两个多数派',
      watch:
        '2 s 时，S1 被要求把成员从 S1、S2、S3 一次变更为 S3、S4、S5。C_old,new 生效期间，每个决定都需要新旧两组各自的多数派同意。',
      try: '在变更过程中隔离 S4 和 S5：仅凭旧的多数派，无法再作出任何决定。',
    },
  },
  suggestion: {
    label: { en: 'Cut S4 and S5 off', zh: '隔开 S4 和 S5' },
    at: { note: 'raft.joint' },
    do: [{ kind: 'partition', cuts: ['S1-S4', 'S2-S4', 'S3-S4', 'S1-S5', 'S2-S5', 'S3-S5'].map((link) => ({ link })) }],
    expect: [noted('raft.commit', {}, { to: 0 })],
  },
  topology,
  processes: started(['S1', 'S2', 'S3'], { membership: 'joint', preVote: true, checkQuorum: true }),
  parameters: timingParameters,
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    ...proposals('S1', 500 * MILLISECOND, 300 * MILLISECOND, 6),
    asks(2 * SECOND, 'S1', { kind: 'change-configuration', voters: ['S3', 'S4', 'S5'] }),
  ],
  horizon: 10 * SECOND,
  opening: { time: 1.98 * SECOND, speed: 0.05, select: 'S1' },
});

/** Leadership is handed over on purpose (dissertation, section 3.10). */
export const transfer = raftScenario({
  id: 'raft-transfer',
  text: {
    en: {
      title: 'Raft: transferring leadership',
      watch:
        'At 2 s S1 is asked to hand leadership to S3. It makes sure that S3’s log is up to date, then tells S3 to start an election at once.',
      try: 'Compare with a crash: crash S1 just before 2 s, and measure how long there is no leader.',
    },
    zh: {
      title: 'Raft：转移领导权',
      watch: '2 s 时 S1 被要求把领导权移交给 S3：它先确保 S3 的日志已经追上，再通知 S3 立即发起选举。',
      try: '和崩溃比一比：让 S1 在快到 2 s 时崩溃，量一量有多久没有领导者。',
    },
  },
  suggestion: {
    at: 1990 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S1' }],
    expect: [noted('raft.transfer', {}, { to: 0 }), 'leaderElections = 2'],
  },
  topology,
  processes: started(servers),
  parameters: timingParameters,
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    ...proposals('S1', 500 * MILLISECOND, 300 * MILLISECOND, 5),
    asks(2 * SECOND, 'S1', { kind: 'transfer', to: 'S3' }),
  ],
  horizon: 6 * SECOND,
  opening: { time: 1.98 * SECOND, speed: 0.05, select: 'S3' },
});

const story = meshOf(servers, { latency: 20 * MILLISECOND, jitter: 0 });
const between = (these: readonly string[], those: readonly string[]): string[] =>
  story
    .filter(({ ends: [a, b] }) => (these.includes(a) && those.includes(b)) || (these.includes(b) && those.includes(a)))
    .map(({ id }) => id);
const cut = (time: Nanoseconds, id: string, links: readonly string[]) =>
  ({ id, at: { time, done: 0, order: 0 }, do: { kind: 'partition', cuts: links.map((link) => ({ link })) } }) as const;
const heal = (time: Nanoseconds, id: string, links: readonly string[]) =>
  ({ id, at: { time, done: 0, order: 0 }, do: { kind: 'heal', links } }) as const;

/** Two leaders change the members of the same configuration in different ways (Ongaro on raft-dev, 10 July 2015). */
export const bug2015 = raftScenario({
  id: 'raft-bug-2015',
  text: {
    en: {
      title: 'Raft: the membership bug of 2015',
      watch:
        'S1 adds S5 while the two are cut off from the rest. The new leader S2 is asked to remove S1. By a rule from 2015, it must first commit an entry of its own term.',
      try: 'See S2 refuse at 1.6 s. Then turn that rule off: two disjoint majorities then decide independently.',
    },
    zh: {
      title: 'Raft：2015 年的成员变更缺陷',
      watch:
        'S1 和 S5 被隔离时，S1 把 S5 加入集群；其他服务器选出的 S2 又被要求移除 S1。按 2015 年补充的规则，S2 必须先提交一条本任期的条目。',
      try: '观察 S2 在 1.6 s 拒绝请求。再关掉这条规则：两个没有交集的多数派会各自作出决定。',
    },
  },
  suggestion: { bugs: ['change-before-own-commit'], expect: [violates('raft.leader-completeness')] },
  topology: { nodes: nodesOf(servers), links: story },
  processes: [
    {
      protocol: 'raft',
      nodes: servers,
      config: {
        voters: ['S1', 'S2', 'S3', 'S4'],
        electionTimeoutMin: 60 * SECOND,
        electionTimeoutMax: 60 * SECOND,
        heartbeatInterval: 200 * MILLISECOND,
      },
    },
  ],
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    asks(1050 * MILLISECOND, 'S1', { kind: 'add-server', server: 'S5' }),
    campaignAt(1300 * MILLISECOND, 'S2'),
    asks(1600 * MILLISECOND, 'S2', { kind: 'remove-server', server: 'S1' }),
    campaignAt(2600 * MILLISECOND, 'S1'),
  ],
  interventions: [
    cut(1000 * MILLISECOND, 'apart', between(['S1', 'S5'], ['S2', 'S3', 'S4'])),
    cut(1345 * MILLISECOND, 'S4-deaf', between(['S4'], ['S2', 'S3'])),
    heal(2200 * MILLISECOND, 'S4-to-S1', between(['S4'], ['S1', 'S5'])),
    heal(3200 * MILLISECOND, 'whole', between(['S2', 'S3'], ['S1', 'S4', 'S5'])),
  ],
  horizon: 6 * SECOND,
  opening: { time: 990 * MILLISECOND, speed: 0.1, select: 'S2' },
});
