/** Headlines of protocols whose notes say when a unit of work begins and ends, and metrics that read their account. */
import { keysOfReaders, readNote, type NoteReaders } from './notes.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Headline, Observed } from '../../../core/model/headline.ts';
import type { Metric, Trigger } from '../../../core/model/invariant.ts';
import { isNote } from '../../../core/model/note.ts';
import type { MetricName } from '../../../core/model/presentation/texts.ts';
import { longestRoundTrip, type Scenario } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { delayAt, type DelaySamples } from '../../../core/model/work/delays.ts';
import {
  allDelays,
  recentFigures,
  type HeadlineFigures,
  sumOutcomes,
  type AccountReading,
  type Outcomes,
} from '../../../core/model/work/reading.ts';
import { joinNames } from '../../../core/util/names.ts';

type Timed = Omit<Headline, 'on' | 'initial' | 'observe'> & {
  /** What each note means. */
  readonly notes: NoteReaders<AccountDraft, void, [Observed]>;
  /** For what has no notes: the further inputs that `observe` sees, after the notes. */
  readonly on?: readonly Trigger[];
  readonly observe?: (work: AccountDraft, observed: Observed) => void;
};

/** The next client in line takes a free lock in less time. */
export const HANDOVER_MAX = SECOND;

export const processInputs = ['start', 'receive', 'timer', 'request', 'told', 'stop'] as const;

export function timedByNotes({ notes, on = [], observe, ...subject }: Timed): Headline<null> {
  return {
    ...subject,
    on: [...keysOfReaders(notes), ...on],
    initial: null,
    observe(work, observed) {
      for (const effect of observed.event.effects) {
        if (isNote(effect)) readNote(notes, work, effect, observed);
      }
      observe?.(work, observed);
      return null;
    },
  };
}

/** One key of a note's arguments. */
export function keyOf(...parts: readonly (NoteArgs[string] | undefined)[]): string {
  return joinNames(parts.map(String));
}

export function hasNoLowerLayer({ processes }: Scenario): boolean {
  return processes.every(({ protocol }) => protocol === processes[0]!.protocol);
}

/** A round trip, and the longest time that any process of a protocol has in a setting, which may be a list of times. */
export function roundTripWith(protocol: string, settings: Settings, name: string): (scenario: Scenario) => Nanoseconds {
  return (scenario) => {
    const own = scenario.processes.filter((process) => process.protocol === protocol);
    const times = own.flatMap(({ config }) => config[name] ?? settings[name]!.default ?? 0).map(Number);
    return longestRoundTrip(scenario) + Math.max(0, ...times);
  };
}

/** A metric that reads its protocol's account, and so cannot disagree with the headline. */
export function workMetric(
  name: MetricName,
  read: (outcomes: Outcomes, account: AccountReading) => number | null,
): Metric<null> {
  return {
    name,
    on: [],
    initial: null,
    step: (value) => value,
    read: (_value, _worldView, work) => read(sumOutcomes(work().groups.map(({ whole }) => whole)), work()),
  };
}

function delayMetric(name: MetricName, read: (delays: DelaySamples) => Nanoseconds): Metric<null> {
  return workMetric(name, (outcomes) => {
    const delays = allDelays(outcomes);
    return delays.histogram.count === 0 ? null : read(delays) / MILLISECOND;
  });
}

export function meanDelayMetric(name: MetricName): Metric<null> {
  return delayMetric(name, ({ sum, histogram }) => sum / histogram.count);
}

export function delayPercentileMetric(name: MetricName, percent: number): Metric<null> {
  return delayMetric(name, (delays) => delayAt(delays, percent)!);
}

/** A figure of the sliding window, as the strip shows it. Rates are left out: they need the window's length. */
export function recentMetric(name: MetricName, read: (figures: HeadlineFigures) => number | null): Metric<null> {
  return workMetric(name, (_outcomes, { groups }) => read(recentFigures(groups, 0)));
}
