import { SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { deafen, gossipScenario, undeafen } from './gossip-build.ts';

const MEMBERS = 8;

/** A member that hears nothing takes all others for dead, unless it thinks of itself first. */
export const falseSuspicion = gossipScenario({
  id: 'coordination-false-suspicion',
  text: {
    en: {
      title: 'Gossip: a false suspicion is refuted',
      watch:
        'From 2 s to 12 s m4 can send but receives nothing, so it suspects healthy members, which refute it, and is itself declared dead. With Lifeguard (A), m4 notices that the fault may be its own and probes less often.',
      try: 'Set the length of a suspicion to 0: one failed probe now declares a member dead.',
    },
    zh: {
      title: 'Gossip：误判被本人驳回',
      watch:
        '2 s 到 12 s 之间，m4 能发不能收，于是怀疑健康的成员，对方随即反驳，它自己却被判定失效。启用 Lifeguard（A）后，m4 会意识到问题可能在自己，并放慢探测。',
      try: '把怀疑的时长设为 0：一次探测失败，成员就被判定失效。',
    },
  },
  suggestion: {
    label: { en: 'Skip the suspicion', zh: '跳过怀疑阶段' },
    set: { suspicionMult: 0 },
    expect: ['declaredDead > before'],
  },
  members: MEMBERS,
  parameters: [
    'lifeguard',
    'suspicionMult',
    'suspicionMaxTimeoutMult',
    'probeInterval',
    'probeTimeout',
    'indirectChecks',
    'pushPullInterval',
    'reconnectInterval',
  ],
  interventions: [
    happens('deaf', 2 * SECOND, deafen(MEMBERS, 'm4')),
    happens('hears', 12 * SECOND, undeafen(MEMBERS, 'm4')),
  ],
  horizon: 60 * SECOND,
  opening: { time: 1.9 * SECOND, speed: 1, beside: { lifeguard: false } },
});
