import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { gossipScenario } from './gossip-build.ts';

/** Members in a hurry: soon after the last fault everybody must know again who is there. */
export const gossipChaos = gossipScenario({
  id: 'coordination-gossip-chaos',
  text: {
    en: {
      title: 'Gossip: try to break the membership',
      watch:
        'Six members probe each other five times a second. Crash them, cut them off and bring them back: half a minute after the last fault all must agree on who is alive.',
      try: 'Split the cluster in two, wait until each side has declared the other dead, and then restore the links.',
    },
    zh: {
      title: 'Gossip：试着打乱成员视图',
      watch:
        '六个成员每秒互相探测五次。可以让它们崩溃或断网，再恢复：最后一次故障过去半分钟后，所有成员对谁存活的判断必须一致。',
      try: '画一条线把集群切成两半，等两边都判定对方失效，再恢复链路。',
    },
  },
  suggestion: {
    label: { en: 'Split the cluster', zh: '把集群分成两半' },
    at: 2 * SECOND,
    do: [
      {
        kind: 'partition',
        cuts: ['m1-m4', 'm1-m5', 'm1-m6', 'm2-m4', 'm2-m5', 'm2-m6', 'm3-m4', 'm3-m5', 'm3-m6'].map((link) => ({
          link,
        })),
      },
    ],
    expect: [noted('gossip.dead', {}, { from: 18 })],
  },
  members: 6,
  config: {
    probeInterval: 200 * MILLISECOND,
    probeTimeout: 100 * MILLISECOND,
    gossipInterval: 50 * MILLISECOND,
    pushPullInterval: 2 * SECOND,
    reconnectInterval: SECOND,
    gossipToTheDeadTime: 2 * SECOND,
  },
  direction: { latency: 2 * MILLISECOND, jitter: 2 * MILLISECOND },
  parameters: ['probeInterval', 'probeTimeout', 'suspicionMult', 'lifeguard', 'pushPullInterval', 'reconnectInterval'],
  workload: [{ time: SECOND, node: 'm1', request: { kind: 'event', name: 'hello' } }],
  horizon: 100 * SECOND,
  opening: { time: 0.9 * SECOND, speed: 0.2 },
});
