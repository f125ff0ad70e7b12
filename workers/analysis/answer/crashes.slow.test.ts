/** The oracle is the summary that `netsplit run` prints, of two plain runs. */
import { expect, test } from 'vitest';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { getOrInsert } from '../../core/util/map.ts';
import { testedScenarios } from '../../dev/testing/scenarios.ts';
import { finish } from '../../dev/testing/small.ts';
import { registry } from '../../protocols/registry.ts';
import { summaryOf } from '../run-to-end.ts';
import { viewsOf } from '../runs/facts.ts';
import { kernelOf } from '../runs/run.ts';
import { answerSuggestion } from './suggestion.ts';
import { texts } from './text.en.ts';

function summarise(scenario: Scenario, interventions: AddressedIntervention[], until: number) {
  const kernel = kernelOf({ scenario, registry }, interventions);
  while (kernel.step(until));
  const summary = summaryOf(scenario, kernel, null, { until, events: Infinity, atQuiescence: false });
  const groups = [summary.headline, ...Object.values(summary.groups)];
  const bad = Math.max(...groups.map(({ failed, overdue }) => failed + overdue));
  return { ...summary, bad };
}

/** The scenario without its own faults and cut to a few thousand events, and one node of each kind. */
function prepare(whole: Scenario) {
  const kernel = kernelOf({ scenario: whole, registry }, []);
  const { world } = kernel;
  while (world.event < 4000 && kernel.step(whole.horizon));
  const kinds = new Map(world.nodes.map((node) => [viewsOf(world, node).at(-1)?.glyph, node.spec.id]));
  const scenario = { ...whole, interventions: [], horizon: Math.max(1e6, world.time) };
  return { scenario, nodes: [...kinds.values()], hasWork: kernel.folds.subject.unit !== 'packets' };
}

test.each(testedScenarios)('$id: the answer to the crash of each kind of node agrees with the run', (whole) => {
  const { scenario, nodes, hasWork } = prepare(whole);
  const time = Math.floor(scenario.horizon / 3);
  // Most answers end at the same time, and share their run without the crash.
  const healthy = new Map<number, ReturnType<typeof summarise>>();
  for (const node of nodes) {
    const crash = { kind: 'crash', node } as const;
    const asked = { ...scenario, suggestion: { at: time, do: [crash] } };
    const { sentences, figures, until } = finish(answerSuggestion({ scenario: asked, registry }));
    const without = getOrInsert(healthy, until, () => summarise(scenario, [], until));
    const changed = summarise(scenario, [{ id: 'crash', at: { time, done: 0, order: 0 }, do: crash }], until);
    const says = (pattern: RegExp): boolean => sentences.some(({ key }) => pattern.test(key));
    const isDown = changed.outages.at(-1)?.to === null;
    const counted = figures.filter(({ name }) => /(^|\.)(failed|overdue)$/.test(name));
    const bad = counted.reduce((sum, row) => sum + Number(row.with), 0);
    const isHarmed = hasWork && without.bad === 0 && changed.bad >= 10;
    const contradictions = {
      hidesViolation: changed.violations.length > 0 && without.violations.length === 0 && !says(/check\.fails/),
      hidesFailures: isHarmed && (!says(/counts\.(new|other)/) || bad < changed.bad),
      hidesOutage: isDown && without.outages.length === 0 && says(/unaffected|nothing/) && !says(/outage\.lasts/),
      lacksSentence: sentences.some(({ key }) => !(key in texts || `${key}_one` in texts)),
      inventsOutage: says(/outage\.lasts/) && !isDown,
    };
    const found = Object.entries(contradictions).flatMap(([name, holds]) => (holds ? name : []));
    expect(found, `${node}: ${JSON.stringify(sentences)}`).toEqual([]);
  }
});
