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

function isContradictory(strip: ReturnType<typeof readStrip>, hasEnded: boolean): boolean {
  const { state, delay, sample, throughput, reliability } = strip;
  const [rate, percent] = [numberIn(throughput), numberIn(reliability)];
  const [, failed, all] = /^([\d,]+) of ([\d,]+) failed/.exec(state) ?? [];
  return [
    hasEnded && [delay, throughput, reliability].includes('–'),
    state === 'Healthy' && (rate === 0 || (!sample && percent !== 100)),
    state === 'Idle' && rate > 0,
    !sample && percent > 100.11 - (100 * numberIn(failed)) / numberIn(all),
    delay === 'none done' && rate > 0,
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
      const { done, failed } = kernel.folds.headline(kernel.world, time)!;
      return isContradictory(strip, done + failed > 0) ? { time, ...strip } : [];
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
