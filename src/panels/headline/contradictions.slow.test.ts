// Reads the strip's texts as a viewer does, and counts the moments at which they disagree.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { startSuggested } from '../../../workers/analysis/key-steps/suggested.ts';
import { hasOngoingWork } from '../../../workers/core/model/headline.ts';
import type { Tape } from '../../../workers/core/tape/tape.ts';
import { faultySystems } from '../../../workers/dev/testing/faulty-systems.ts';
import { testedScenarios } from '../../../workers/dev/testing/scenarios.ts';
import { finish } from '../../../workers/dev/testing/small.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { computeTape, readStrip } from './testing/strip.ts';

const MOMENTS = 100;

/** NaN for a dash. */
const numberIn = (text = ''): number => Number.parseFloat(text.replaceAll(',', ''));

function isContradictory(strip: ReturnType<typeof readStrip>, seconds: number): boolean {
  const { state, detail, delay } = strip;
  const rate = numberIn(strip.throughput);
  const percent = numberIn(strip.reliability);
  const [, count, all, fate] = /([\d,]+) of ([\d,]+) (failed|newly|done late)/.exec(state) ?? [];
  const missed = fate === 'done late' ? '0' : count;
  const [, more = '0'] = /, ([\d,]+) more (?:overdue|delayed)/.exec(state) ?? [];
  const isInOutage = /^outage (since|ongoing)/.test(detail);
  const edge = numberIn(/^outage \w+ (.*) s/.exec(detail)?.[1]);
  return [
    state === 'Healthy' && (percent !== 100 || rate === 0 || isInOutage),
    state === 'Stalled' && (rate !== 0 || percent > 0),
    state === 'Idle' && (rate > 0 || percent >= 0 || isInOutage),
    state.startsWith('Failing') && percent === 100,
    Math.abs(100 - (100 * (numberIn(missed) + numberIn(more))) / numberIn(all) - percent) > 0.11,
    state.endsWith('done late') && percent !== 100,
    delay === 'none done' && rate > 0,
    edge > seconds,
  ].includes(true);
}

function listContradictions(tape: Tape) {
  const { horizon } = tape.setup.scenario;
  finish(tape.locate(horizon));
  const edges = tape.index(0, false).outages!.flatMap(({ from, to }) => [from, to ?? from]);
  const even = Array.from({ length: MOMENTS }, (_, at) => Math.round((horizon * (at + 0.37)) / MOMENTS));
  const times = [...even, ...edges, ...edges.map((edge) => edge + 20e6)].filter((time) => time < horizon);
  const kernel = finish(tape.kernelAt(0))!;
  return times
    .sort((a, b) => a - b)
    .flatMap((time) => {
      while (kernel.step(time));
      const strip = readStrip(tape, time, kernel);
      return isContradictory(strip, time / 1e9) ? { time, ...strip } : [];
    });
}

const ongoing = testedScenarios.filter((scenario) => hasOngoingWork(computeTape(scenario, -1).head.folds.subject));

test.each(ongoing)('the strip of $id never contradicts itself', (scenario) => {
  const tapes = finish(startSuggested({ scenario, registry }, scenario.suggestion ?? {}));
  expect(tapes.flatMap(listContradictions)).toEqual([]);
});

test.each(fc.sample(faultySystems, 12))('the strip of generated system %# never contradicts itself', (system) => {
  const { scenario } = readShort(JSON.stringify(system), registry);
  expect(listContradictions(computeTape(scenario, 0))).toEqual([]);
});
