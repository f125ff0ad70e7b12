import { SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { gossipScenario } from './gossip-build.ts';

/** One member says that it goes, another one loses its power at the same moment. */
export const leaveOrDie = gossipScenario({
  id: 'coordination-leave-or-die',
  text: {
    en: {
      title: 'Gossip: leaving vs failing',
      watch:
        'At 2 s m2 leaves and m6 loses power. m2 announces it, and all know within a second. m6 is declared dead only after a probe has failed and the suspicion has timed out.',
      try: 'Restart m6 after it was declared dead: it rejoins with a higher incarnation number. It ignores news of m2, which it no longer knows, so it never counts as having heard every rumour.',
    },
    zh: {
      title: 'Gossip：主动离开与故障',
      watch:
        '2 s 时，m2 离开，m6 断电。m2 主动通告，所有成员一秒内就知道。m6 则要等对它的探测失败、怀疑超时之后，才被判定失效。',
      try: '等 m6 被判定失效后重启它：它用更高的 incarnation 编号重新加入。它已不认识 m2，会忽略有关 m2 的消息，所以始终不算“已收到全部消息”。',
    },
  },
  suggestion: {
    at: 15 * SECOND,
    do: [{ kind: 'restart', node: 'm6' }],
    expect: [noted('gossip.alive', { member: 'm6' })],
  },
  members: 8,
  parameters: ['probeInterval', 'suspicionMult', 'lifeguard', 'reconnectInterval', 'pushPullInterval'],
  workload: [{ time: 2 * SECOND, node: 'm2', request: { kind: 'leave' } }],
  interventions: [happens('power', 2 * SECOND, { kind: 'crash', node: 'm6', disk: 'synced' })],
  horizon: 60 * SECOND,
  opening: { time: 1.9 * SECOND, speed: 0.5 },
});
