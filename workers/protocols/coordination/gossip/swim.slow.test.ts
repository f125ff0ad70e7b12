// What SWIM and Serf promise on average, measured over many runs; and what a hunt finds once a rule is off.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { faultKinds } from '../../../core/model/fault.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, run } from '../../../dev/testing/run.ts';
import { gossipChaos } from '../scenarios/gossip-chaos.ts';
import { rumours } from '../scenarios/rumours.ts';
import { gossipBugs } from './checks.ts';
import { cluster } from './testing/cluster.ts';
import { expectedShare } from './timing.ts';

test('measured over many runs, the share that knows a rumour follows the formula; real rounds are a little faster', () => {
  const RUNS = 30;
  const sums = [0, 0, 0, 0, 0];
  for (let seed = 1; seed <= RUNS; seed++) {
    const heard = notes(run({ ...rumours, seed }, 2100 * MILLISECOND), 'gossip.event').map(({ time }) => time);
    // Rounds begin at 1.2 s, 1.4 s and so on, and what is told in one has arrived before the next.
    for (const round of sums.keys()) {
      sums[round]! += heard.filter((time) => time <= (1100 + 200 * round) * MILLISECOND).length / 30 / RUNS;
    }
  }
  for (const [round, share] of sums.entries()) {
    expect(share, `round ${round}`).toBeGreaterThan(expectedShare(round, 30, 3) - 0.03);
    expect(share, `round ${round}`).toBeLessThan(expectedShare(round, 30, 3) + 0.15);
  }
});

test('a crash is probed after e / (e − 1) = 1.58 periods on average (SWIM, section 5)', () => {
  const RUNS = 80;
  let periods = 0;
  for (let seed = 1; seed <= RUNS; seed++) {
    const scenario = cluster(24, { stagger: false, pushPullInterval: 0 }, { seed });
    const done = run(scenario, 12 * SECOND, [at(3 * SECOND - 1, { kind: 'crash', node: 'm7' })]);
    periods += (notes(done, 'gossip.unanswered')[0]!.time - 3 * SECOND) / SECOND;
  }
  // The standard deviation of one run is 0.96 periods.
  expect(Math.abs(periods / RUNS - 1.58)).toBeLessThan((3 * 0.96) / Math.sqrt(RUNS));
});

test.each(gossipBugs.map(({ name }) => name))('a hunt finds what goes wrong without the rule %s', (name) => {
  const hunt = { scenario: { ...gossipChaos, bugs: [name] }, registry, faults: faultKinds };
  const finds = (seed: number): boolean =>
    seed <= 60 && (huntSeed(hunt, seed).outcome.result !== 'fine' || finds(seed + 1));
  expect(finds(1)).toBe(true);
});
