import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { backbone } from './scenarios/backbone.ts';
import { chaos } from './scenarios/chaos.ts';
import { disruptive, preVote } from './scenarios/disruptive.ts';
import { election } from './scenarios/election.ts';
import { figure7 } from './scenarios/figure-7.ts';
import { figure8 } from './scenarios/figure-8.ts';
import { leaderCrash } from './scenarios/leader-crash.ts';
import { lease } from './scenarios/lease.ts';
import { leaseChaos } from './scenarios/lease-chaos.ts';
import { bug2015, joint, membership, transfer } from './scenarios/membership.ts';
import { retry } from './scenarios/retry.ts';
import { small } from './scenarios/small.ts';
import { snapshot } from './scenarios/snapshot.ts';
import { splitVote } from './scenarios/split-vote.ts';
import { wrongSide } from './scenarios/wrong-side.ts';

export const consensusScenarios: readonly Scenario[] = [
  wrongSide,
  election,
  splitVote,
  leaderCrash,
  figure7,
  figure8,
  disruptive,
  preVote,
  membership,
  joint,
  transfer,
  bug2015,
  snapshot,
  lease,
  retry,
  backbone,
  chaos,
  leaseChaos,
  small,
];

export const family: Family = {
  id: 'raft',
  topics,
  variants,
  order: 3,
  name: { en: 'Raft', zh: 'Raft 共识' },
  question: { en: 'Who is the leader, and which entries are committed?', zh: '谁是领导者，哪些日志已提交？' },
  scenarios: consensusScenarios,
};
