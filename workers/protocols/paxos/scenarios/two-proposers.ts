import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { paxosScenario, retryParameters, twoAboveThree, twoProposers, wants } from './build.ts';

const workload = [wants(SECOND, 'S1', 'tea'), wants(1070 * MILLISECOND, 'S2', 'coffee')];

/** Duelling proposers: each Prepare arrives just before the other proposer's Accept, so no value is ever chosen. */
export const twoProposersNoDecision = paxosScenario({
  id: 'paxos-two-proposers',
  text: {
    en: {
      title: 'Paxos: two proposers livelock',
      watch:
        'S4 is in both majorities. Each time S1 asks it to accept, S4 has just promised S2 a higher ballot, and the other way round. Nothing is ever chosen.',
      try: 'Two proposers keep outbidding each other. What if one crashes?',
    },
    zh: {
      title: 'Paxos：两个提议者陷入活锁',
      watch:
        'S4 同时属于两个提议者的多数派。每当 S1 请它接受提案时，S4 刚刚向 S2 承诺了更高的轮次；反过来也一样。于是永远选不出值。',
      try: '两个提议者不停地互相抢占。如果其中一个崩溃了呢？',
    },
  },
  suggestion: {
    do: [{ kind: 'crash', node: 'S2' }],
    answer: {
      en: 'Nobody outbids S1 any more, so {outcome} is chosen {chosenMs} later.',
      zh: '再没有人抢占 S1，{chosenMs} 后 {outcome} 就被选定了。',
    },
    figures: [
      { name: 'outcome', label: { en: 'Chosen value', zh: '选定的值' } },
      { name: 'ballots', label: { en: 'Ballots', zh: '轮次' } },
      { name: 'messages', sent: 'paxos', label: { en: 'Messages', zh: '消息数' } },
      { name: 'chosenMs', first: 'paxos.chosen' },
    ],
    expect: [noted('paxos.chosen', { node: 'S1' }), 'before.outcome = none'],
  },
  topology: twoAboveThree,
  processes: twoProposers(),
  workload,
  parameters: retryParameters,
  horizon: 10 * SECOND,
  opening: { time: 1240 * MILLISECOND, speed: 0.01, select: 'S4' },
});

/** Duelling proposers with random backoff: a refused proposer waits before it retries, so the other can finish. */
export const backOff = paxosScenario({
  id: 'paxos-back-off',
  text: {
    en: {
      title: 'Paxos: random back-off ends the livelock',
      watch:
        'The proposers begin as in “Paxos: two proposers livelock”. But here a proposer that is refused waits a random time before its next ballot, so that the other one can finish.',
      try: 'Run it with other seeds: how long does the decision take in A? B, without back-off, never decides.',
    },
    zh: {
      title: 'Paxos：随机退避打破活锁',
      watch:
        '开局与“Paxos：两个提议者陷入活锁”相同。但这里被拒绝的一方会随机等待一段时间再发起下一轮，让另一方有机会完成。',
      try: '换几个种子运行：A 要多久才能作出决定？B 没有退避，永远定不下来。',
    },
  },
  suggestion: { seed: 2, expect: ['firstChosenMs != before'] },
  topology: twoAboveThree,
  processes: twoProposers({ backoff: 100 * MILLISECOND }),
  workload,
  parameters: retryParameters,
  horizon: 10 * SECOND,
  opening: { time: 1100 * MILLISECOND, speed: 0.02, beside: { backoff: 0 } },
});

/** Only one distinguished proposer starts ballots, so none compete. This is why Raft and Multi-Paxos have a leader. */
export const distinguished = paxosScenario({
  id: 'paxos-distinguished',
  text: {
    en: {
      title: 'Paxos: one distinguished proposer',
      watch:
        'S2 forwards its request to S1, the only proposer. There are no competing ballots, so one round is enough. That is why practical systems elect a leader.',
      try: 'Crash S1 before it is done: now nobody proposes. Then restart it: does any node still remember “tea”?',
    },
    zh: {
      title: 'Paxos：只留一个提议者',
      watch: 'S2 把收到的请求转交给 S1，只有 S1 提议。没有竞争，一轮就够了。这就是实际系统要选举领导者的原因。',
      try: '在 S1 完成之前让它崩溃：这时就没有节点提议了。再重启它：还有节点记得“tea”吗？',
    },
  },
  suggestion: {
    at: 1050 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S1' }],
    expect: [noted('paxos.chosen', {}, { to: 0 })],
  },
  topology: twoAboveThree,
  processes: twoProposers({ distinguished: 'S1' }),
  workload,
  parameters: [{ sets: [{ protocol: 'paxos', config: 'distinguished' }] }, ...retryParameters],
  horizon: 5 * SECOND,
  opening: { time: 995 * MILLISECOND, speed: 0.02, select: 'S1' },
});
