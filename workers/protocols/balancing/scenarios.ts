import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { autoscaling } from './scenarios/autoscaling.ts';
import { balance } from './scenarios/balance.ts';
import { blackHole } from './scenarios/black-hole.ts';
import { closedLoop } from './scenarios/closed-loop.ts';
import { credits } from './scenarios/credits.ts';
import { healthFlapping } from './scenarios/health-flapping.ts';
import { herd } from './scenarios/herd.ts';
import { losingAServer } from './scenarios/losing-a-server.ts';
import { plainOrWeighted } from './scenarios/plain-or-weighted.ts';
import { retryStorm } from './scenarios/retry-storm.ts';
import { roundRobin } from './scenarios/round-robin.ts';
import { slowStart } from './scenarios/slow-start.ts';
import { turns } from './scenarios/turns.ts';
import { twoChoices } from './scenarios/two-choices.ts';
import { unequal } from './scenarios/unequal.ts';
import { weighted } from './scenarios/weighted.ts';

export const balancingScenarios: readonly Scenario[] = [
  turns,
  balance,
  roundRobin,
  plainOrWeighted,
  weighted,
  credits,
  unequal,
  twoChoices,
  closedLoop,
  herd,
  blackHole,
  retryStorm,
  losingAServer,
  slowStart,
  healthFlapping,
  autoscaling,
];

export const family: Family = {
  id: 'balance',
  topics,
  variants,
  order: 2,
  name: { en: 'Load balancing', zh: '负载均衡' },
  question: { en: 'Who gets the next request?', zh: '下一个请求给谁？' },
  scenarios: balancingScenarios,
};
