/** The texts of the strip, without a browser. */
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import type { Nanoseconds } from '../../../../workers/core/model/time.ts';
import { KeyframeStore } from '../../../../workers/core/tape/keyframes.ts';
import { reportLive } from '../../../../workers/core/tape/live-report.ts';
import { Tape } from '../../../../workers/core/tape/tape.ts';
import { finish } from '../../../../workers/dev/testing/small.ts';
import { registry } from '../../../../workers/protocols/registry.ts';
import { translate } from '../../../base/i18n/text.ts';
import { describeSample, figuresOf } from '../figures.ts';
import { describeState } from '../state.ts';

export function computeTape(scenario: Scenario, until: Nanoseconds): Tape {
  const { seed, interventions } = scenario;
  const tape = Tape.start({ scenario, registry, seed, interventions }, new KeyframeStore());
  finish(tape.locate(until));
  return tape;
}

const spaced = (text = '–'): string => text.replaceAll(/\s/gu, ' ');

export function readStrip(
  tape: Tape,
  time: Nanoseconds,
  kernel = finish(tape.kernelAt(finish(tape.locate(time)) + 1))!,
) {
  const report = finish(reportLive(tape, kernel, time));
  const figures = figuresOf(kernel.folds.subject, [report.headline], translate);
  const shown = (id: string) => spaced(figures.find((figure) => figure.id === id)?.shown(report.headline)?.number);
  const hasErrors = kernel.world.violations.length + kernel.world.losses.length > 0;
  const { words, look } = describeState(report, hasErrors, translate);
  return {
    period: spaced(figures[0]!.period),
    delay: shown('delay'),
    throughput: shown('throughput'),
    reliability: shown('reliability'),
    state: spaced(words),
    look,
    sample: describeSample(kernel.folds.subject, [report.headline], translate),
  };
}
