import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import { falseSuspicion } from './scenarios/false-suspicion.ts';
import { gossipChaos } from './scenarios/gossip-chaos.ts';
import { consulStop, zookeeperStop } from './scenarios/graceful-stop.ts';
import { leaveOrDie } from './scenarios/leave-or-die.ts';
import { lockDelay } from './scenarios/lock-delay.ts';
import { rumours } from './scenarios/rumours.ts';
import { serviceGone } from './scenarios/service-gone.ts';
import { splitRegistry } from './scenarios/split-registry.ts';
import { zookeeperScenarios } from './scenarios/zookeeper.ts';

export const family: Family = {
  id: 'coordination',
  topics,
  variants,
  order: 8,
  name: { en: 'Coordination', zh: '协调' },
  question: { en: 'Who is alive, and who holds the lock?', zh: '谁还活着，锁在谁手里？' },
  scenarios: [
    ...zookeeperScenarios,
    zookeeperStop,
    rumours,
    falseSuspicion,
    leaveOrDie,
    gossipChaos,
    serviceGone,
    splitRegistry,
    lockDelay,
    consulStop,
  ],
};
