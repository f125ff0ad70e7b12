import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import { damagedPieces, lastCopy, manyPeers } from './scenarios/file-sharing.ts';
import { fleetBroker, sensorFleet } from './scenarios/fleet.ts';
import { layers } from './scenarios/layers.ts';
import { fastClock, twoPrimaries, whoMerges } from './scenarios/multi-primary.ts';
import { lostWrite, ownWrites, semiSynchronous } from './scenarios/replication.ts';

export const family: Family = {
  id: 'application',
  topics,
  variants,
  order: 9,
  name: { en: 'Applications', zh: '应用' },
  question: { en: 'The database said “saved”. Where is my order?', zh: '数据库说“已保存”，我的订单去哪了？' },
  scenarios: [
    lostWrite,
    semiSynchronous,
    ownWrites,
    twoPrimaries,
    whoMerges,
    fastClock,
    manyPeers,
    lastCopy,
    damagedPieces,
    sensorFleet,
    fleetBroker,
    layers,
  ],
};
