import { describe, expect, test } from 'vitest';
import { readScenario } from '../io/scenarios/scenario.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { LINKS, linkSettings } from '../core/model/parameter.ts';
import { tableGet, tableKeys } from '../core/util/table.ts';
import { MILLISECOND, SECOND } from '../core/model/time.ts';
import type { JsonObject } from '../core/util/json.ts';
import { builtinScenarios, families, registry } from './registry.ts';
import { at, metric, run, violations } from '../dev/testing/run.ts';

const named = (id: string) => builtinScenarios.find((scenario) => scenario.id === id)!;
const costs = (id: string): string[] =>
  named(id)
    .topology.links.map(({ ends, directions }) => `${[...ends].sort().join('–')} ${directions[0].cost}`)
    .sort();

describe.each(builtinScenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (_id, scenario) => {
  test('is a valid scenario file', () => {
    const document = JSON.parse(JSON.stringify(scenario)) as JsonObject;
    expect(readScenario(document, registry)).toEqual(scenario);
  });

  test('says in both languages what to watch and what to try first', () => {
    const { en, zh } = scenario.text;
    for (const part of ['title', 'watch', 'try'] as const) {
      expect(en[part]).not.toMatch(/\p{Script=Han}/u);
      expect(zh[part]).toMatch(/\p{Script=Han}/u);
      expect(zh[part]).not.toMatch(/\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u);
    }
  });

  test('opens within its horizon; what is selected then is a node of its own', () => {
    expect(scenario.opening.time).toBeLessThan(scenario.horizon);
    const { select } = scenario.opening;
    expect(select === undefined || scenario.topology.nodes.some(({ id: node }) => node === select)).toBe(true);
  });

  test('its parameters set what the protocols know', () => {
    for (const parameter of scenario.parameters) {
      for (const { protocol, config } of parameter.sets) {
        expect(
          Object.keys(
            protocol === LINKS ? linkSettings : registry.find((entry) => entry.protocol.name === protocol)!.settings,
          ),
        ).toContain(config);
      }
      expect(() => applySettings(scenario, { set: { [parameter.name]: parameter.default } }, registry)).not.toThrow();
    }
  });
});

test('every family has a place and a name of its own, and the ids of its scenarios begin with its id', () => {
  const identities = families.flatMap(({ id, order, name }): (string | number)[] => [id, order, name.zh]);
  expect(new Set(identities).size).toBe(3 * families.length);
  for (const { id, scenarios } of families) {
    expect(scenarios.filter((scenario) => scenario.family !== id || !`${scenario.id}-`.startsWith(`${id}-`))).toEqual(
      [],
    );
  }
});

test('the first is Abilene, and no id or title comes twice', () => {
  expect(builtinScenarios[0]?.id).toBe('routing-abilene');
  const names = builtinScenarios.flatMap(({ id, text: { en, zh } }) => [id, en.title, zh.title]);
  expect(names.filter((name, place) => names.indexOf(name) < place)).toEqual([]);
});

test('Abilene 2004 has its 14 IGP metrics as commonly cited', () => {
  const metrics =
    'ATLA–HSTN 1176, ATLA–IPLS 587, ATLA–WASH 846, CHIN–IPLS 260, CHIN–NYCM 700, DNVR–KSCY 639, DNVR–SNVA 1295, DNVR–STTL 2095, HSTN–KSCY 902, HSTN–LOSA 1893, IPLS–KSCY 548, LOSA–SNVA 366, NYCM–WASH 233, SNVA–STTL 861';
  expect(costs('routing-abilene')).toEqual(metrics.split(', ').sort());
  expect(named('routing-abilene').topology.nodes).toHaveLength(11);
});

test('NSFNET has 14 nodes and 21 links, the ARPANET of 1969 four and four at 50 kb/s', () => {
  expect([named('routing-nsfnet').topology.nodes.length, costs('routing-nsfnet').length]).toEqual([14, 21]);
  expect([named('routing-arpanet-1969').topology.nodes.length, costs('routing-arpanet-1969').length]).toEqual([4, 4]);
  expect(new Set(named('routing-arpanet-1969').topology.links.map((link) => link.directions[0].bandwidth))).toEqual(
    new Set([50_000]),
  );
});

test('in Abilene, Denver–Kansas City is cut: Denver becomes the long way round for Indianapolis, and the probes come through again', () => {
  const cut = named('routing-abilene').opening.time + 200 * MILLISECOND;
  const done = run(named('routing-abilene'), cut + 20 * SECOND, [at(cut, { kind: 'cut', link: 'DNVR-KSCY' })]);
  const routes = done.kernel.worldView.routes('IPLS');
  const cost = (to: string): number | undefined => tableGet(routes, to)?.cost;
  // By hand: IPLS–KSCY 548, KSCY–HSTN 902, HSTN–LOSA 1893, LOSA–SNVA 366, SNVA–DNVR 1295, SNVA–STTL 861.
  expect([cost('LOSA'), cost('SNVA'), cost('DNVR'), cost('STTL')]).toEqual([3343, 3709, 5004, 4570]);
  expect(tableGet(routes, 'DNVR')?.next).toEqual([{ link: 'IPLS-KSCY', node: 'KSCY' }]);
  // Detection 10 ms, flooding, and the back-off's initial 50 ms and short 200 ms.
  expect(metric(done, 'convergenceTimeMs')).toBeLessThan(300);
  expect(metric(done, 'probesLost')).toBeGreaterThan(0);
  expect(metric(done, 'probesLost')).toBeLessThan(40);
  expect(violations(done)).toEqual([]);
});

test('in the grid most destinations have two next hops', () => {
  const routes = run(named('routing-grid'), SECOND).kernel.worldView.routes('r11');
  const doubled = tableKeys(routes).filter((to) => tableGet(routes, to)!.next.length === 2);
  expect(doubled).toEqual(['r22', 'r23', 'r24', 'r32', 'r33', 'r34', 'r42', 'r43', 'r44']);
});

test('routes that oscillate have no time of convergence, until a cut lets them settle', () => {
  const scenario = named('routing-policies-never-settle');
  const times = [SECOND, 100 * SECOND].map((until) => metric(run(scenario, until), 'convergenceTimeMs'));
  expect(times).toEqual([null, null]);
  const mended = run(scenario, 100 * SECOND, [at(60 * SECOND, { kind: 'cut', link: '1-3' })]);
  expect(metric(mended, 'convergenceTimeMs')).toBeLessThan(30_000);
});
