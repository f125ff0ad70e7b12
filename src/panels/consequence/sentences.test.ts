// What the page says after a fault, from real runs.
import { beforeAll, describe, expect, test } from 'vitest';
import { findConsequence } from '../../../workers/analysis/consequence/consequence.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenarioForDrawing } from '../../../workers/core/model/sheet.ts';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { finish, linkOf, nodeOf } from '../../../workers/dev/testing/small.ts';
import { place } from '../../../workers/io/scenarios/placement.ts';
import { expandShort } from '../../../workers/io/scenarios/short/describe.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { Run } from '../../../workers/service/run.ts';
import { plainNames } from '../../base/i18n/names.ts';
import { loadDeferredTexts, translate } from '../../base/i18n/text.ts';
import { planHurry, runTimeAt, wallTimeAt } from '../../run/playback/hurry.ts';
import { routingBadge } from './routes.ts';
import { summarise } from './sentences.ts';

beforeAll(loadDeferredTexts);

type Step = readonly [seconds: number, action: Intervention];

/** Does these to a run, and tells what follows from the last. */
function follow(scenario: Scenario, ...steps: readonly Step[]) {
  const run = new Run('run', scenario, registry);
  for (const [seconds, action] of steps) {
    const at = { time: Math.round(seconds * SECOND), done: 0, order: 0 };
    finish(run.fork(run.branches.at(-1)!, { kind: 'add', at, do: action }));
  }
  const { tape, info } = run.branches.at(-1)!;
  const consequence = finish(findConsequence(tape, info.forkEvent))!;
  const { main, more } = summarise(consequence, run.info.subject!.unit, plainNames, null);
  const [said, detail] = [main, more].map((list) => list.map(({ key, args }) => translate(key, args)).join(' '));
  return { ...consequence, said, detail, tape };
}

/** Routers without any traffic, as somebody draws them: a square, and `e` hangs on `d`. */
function drawn(detection: number | null = 10 * MILLISECOND): Scenario {
  const links = ['ab', 'bc', 'cd', 'da', 'de'].map(([a, b]) => linkOf(a!, b!, { cost: a === 'c' ? 2 : 1 }, detection));
  const topology = { nodes: ['a', 'b', 'c', 'd', 'e'].map(nodeOf), links };
  const sheet = scenarioForDrawing('drawn', { en: '', zh: '' }, topology, { what: 'link-state' });
  return place(sheet, sheet, registry);
}

const cut = (link: string): Intervention => ({ kind: 'cut', link });

test('under an algorithm, a cut is told by the messages that it costs, not by the routes below', () => {
  const flooding = builtinScenarios.find(({ id }) => id === 'algorithm-flooding')!;
  expect(follow(flooding, [0.03, cut('n2-n5')])).toMatchObject({
    rerouting: null,
    said: expect.stringMatching(/^2 messages were lost from 0\.03 s to \S+ s\.$/),
  });
});

describe('a network without traffic', () => {
  test('tells for how long a route was broken, and where it goes now', () => {
    const { said, detail } = follow(drawn(), [60, cut('a-b')]);
    expect(said).toMatch(/^The route from \w to \w was broken for 6\d(\.\d)? ms\. The route is now (\w → )+\w\.$/);
    expect(detail).toMatch(/^8 of 20 routes were broken/);
  });

  test('says that a part stays cut off', () => {
    const { said, detail } = follow(drawn(), [60, cut('d-e')]);
    expect(said).toBe('No route from d to e works.');
    expect(detail).toBe('8 of 20 routes have no working path.');
  });

  test('raises no alarm where the crashed router carried nothing for others', () => {
    const { said } = follow(drawn(), [60, { kind: 'crash', node: 'e' }]);
    expect(said).toBe('No route between the running routers broke or changed.');
  });

  test('tells what a repair brings back', () => {
    const restore = (link: string): Step => [90, { kind: 'restore', link }];
    expect(follow(drawn(), [60, cut('d-e')], restore('d-e')).said).toMatch(/^There was no route .+ for another .+\./);
    expect(follow(drawn(), [60, cut('a-b')], restore('a-b')).said).toBe('No route was broken. The route is now a → b.');
  });

  test('names the routers that have not noticed, until their dead interval is over', () => {
    const { rerouting, waits, fault, end } = follow(drawn(null), [60.5, cut('a-b')]);
    const badgeAt = (event: number) => routingBadge(rerouting!, cut('a-b'), event);
    const { key, args } = badgeAt(waits[0]!.until.event - 1)!;
    expect(translate(key, args)).toBe('a and b have not noticed the cut yet');
    expect(waits[0]!.until.time - fault.time).toBeGreaterThan(10 * SECOND);
    expect(badgeAt(end.event)).toBeNull();
  });

  test('is not soothing where the cut comes before the first routes', () => {
    const { rerouting, fault, said } = follow(drawn(), [0.01, cut('a-b')]);
    expect(routingBadge(rerouting!, cut('a-b'), fault.event)).not.toBeNull();
    expect(said).toMatch(/^There was no route .+ for another .+\. The route is now /);
  });

  test('has a mark where its routes change', () => {
    const { tape, fault, end } = follow(drawn(), [60, cut('a-b')]);
    finish(tape.locate(end.time));
    const marks = tape.index(1, false).marks.filter(({ event }) => event >= fault.event);
    expect(marks.map(({ kind }) => kind)).toEqual(['intervention', 'routes']);
  });
});

test('probes tell their outage and their new route', () => {
  const abilene = builtinScenarios.find(({ id }) => id === 'routing-abilene')!;
  const { said, detail } = follow(abilene, [12, cut('DNVR-KSCY')]);
  expect(said).toMatch(/^The outage lasted .+ \(probes: \d+ failed\)\. The route is now STTL → SNVA → .* → NYCM\.$/);
  expect(detail).toMatch(
    /^The route was broken for .+ until the next probe has arrived\. The median delay over the last .+ went from /,
  );
});

test('of several streams, one that was hit is the example, and the others are counted', () => {
  const europe = builtinScenarios.find(({ id }) => id === 'routing-europe')!;
  const { detail } = follow(europe, [11, cut('FRA-GVA')]);
  expect(detail).toContain('The route is now MAD → GVA → MIL → VIE → PRG → POZ.');
  expect(detail).toContain('1 of 5 streams lost its path; 0 of the others changed path.');
});

test('a link that no probe takes breaks routes, and loses no traffic', () => {
  const abilene = builtinScenarios.find(({ id }) => id === 'routing-abilene')!;
  const { id } = abilene.topology.links.find(({ ends }) => ends.includes('HSTN') && ends.includes('KSCY'))!;
  const { said, detail } = follow(abilene, [12, cut(id)]);
  expect(said).toMatch(/^No outage: /);
  expect(detail).toMatch(/^The route from \w+ to \w+ was broken for /);
});

test('an algorithm that sends nothing does not claim that its traffic is safe', () => {
  const sheet = scenarioForDrawing('drawn', { en: '', zh: '' }, drawn().topology, { what: 'dijkstra' });
  expect(follow(place(sheet, sheet, registry), [0, cut('a-b')]).said).toMatch(/^No traffic is measured/);
});

test('a cluster tells its new leader, who has a mark', () => {
  const { scenario } = expandShort({ nodes: ['s1', 's2', 's3'], run: 'raft', until: '6s' }, registry);
  const run = new Run('run', scenario, registry).branch(0)!.tape;
  finish(run.locate(2 * SECOND));
  const first = run.index(0, false).marks.findLast(({ kind }) => kind === 'new-leader')!.id;
  const { said, leader } = follow(scenario, [2, { kind: 'crash', node: first }]);
  expect(said).toMatch(
    new RegExp(`^There was no leader .+ ms\\. ${leader!.after} leads now, in place of ${first}\\.$`),
  );
});

describe('a system', () => {
  const parts = { users: { is: 'clients', rate: '20/s', calls: 'api' }, api: { is: 'service', work: '5ms' } };
  const { scenario } = expandShort({ parts, until: '10s' }, registry);

  test('says of an outage that lasts that it does', () => {
    const { said } = follow(scenario, [3, { kind: 'crash', node: 'api' }]);
    expect(said).toMatch(
      /^The outage began at 3\S* s and lasts at least until \S+ s \(requests up to \S+ s: \d+ failed/,
    );
  });
});

test('the good times between several outages do not count as an outage', () => {
  const parts = { users: { is: 'clients', rate: '20/s', calls: 'api' }, api: { is: 'service', work: '5ms' } };
  const { scenario } = expandShort({ parts, until: '10s' }, registry);
  const once = follow(scenario, [3, { kind: 'pause', node: 'api', for: 2 * SECOND }]);
  expect([once.outages, once.said]).toEqual([1, expect.stringMatching(/^The outage lasted/)]);
  const [line] = summarise({ ...once, outages: 3 }, 'requests', plainNames, null).main;
  expect(translate(line!.key, line!.args)).toMatch(/^There were 3 outages from \S+ s to \S+ s\.$/);
});

describe('Auto', () => {
  test('spreads a long wait and a short flood over the time that it is given', () => {
    const consequence = follow(drawn(null), [60.5, cut('a-b')]);
    const plan = planHurry(consequence, 0.05, 4000, false);
    expect(wallTimeAt(plan, consequence.end.time)).toBeLessThanOrEqual(4000);
    expect(plan.filter(({ isWait }) => !isWait).at(-1)!.duration).toBeGreaterThan(500);
    expect(wallTimeAt(plan, runTimeAt(plan, 1000)!)).toBeCloseTo(1000);
  });
});
