import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { abilene } from './scenarios/abilene.ts';
import { arpanet } from './scenarios/arpanet.ts';
import { badNews } from './scenarios/bad-news.ts';
import { besideRip } from './scenarios/beside-rip.ts';
import { countToInfinity } from './scenarios/count-to-infinity.ts';
import { designatedRouter } from './scenarios/designated-router.ts';
import { equalPaths } from './scenarios/equal-paths.ts';
import { europe } from './scenarios/europe.ts';
import { fatTree } from './scenarios/fat-tree.ts';
import { flapping } from './scenarios/flapping.ts';
import { badGadget, goodGadget, undecidedGadget } from './scenarios/gadgets.ts';
import { grid } from './scenarios/grid.ts';
import { loopOfThree } from './scenarios/loop-of-three.ts';
import { lostHello } from './scenarios/lost-hello.ts';
import { maintenance } from './scenarios/maintenance.ts';
import { nsfnet } from './scenarios/nsfnet.ts';
import { ring } from './scenarios/ring.ts';
import { routeLeak } from './scenarios/route-leak.ts';
import { textbook } from './scenarios/textbook.ts';
import { twoAreas } from './scenarios/two-areas.ts';
import { twoCuts } from './scenarios/two-cuts.ts';
import { twoWays } from './scenarios/two-ways.ts';

export const routingScenarios: readonly Scenario[] = [
  abilene,
  twoWays,
  textbook,
  ring,
  grid,
  nsfnet,
  arpanet,
  europe,
  equalPaths,
  fatTree,
  twoCuts,
  flapping,
  lostHello,
  maintenance,
  designatedRouter,
  twoAreas,
  besideRip,
  countToInfinity,
  loopOfThree,
  badNews,
  goodGadget,
  undecidedGadget,
  badGadget,
  routeLeak,
];

export const family: Family = {
  id: 'routing',
  topics,
  variants,
  order: 1,
  name: { en: 'Routing', zh: '路由' },
  question: { en: 'Which path do packets take when a link fails?', zh: '一条链路断了，该走哪条路？' },
  scenarios: routingScenarios,
};
