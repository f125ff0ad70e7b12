/** Headlines (live metrics) for protocols whose notes mark when each unit of work begins and ends, and metrics. */
import { keysOfReaders, readNote, type NoteReaders } from './notes.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Headline, HeadlineFigures, Observed } from '../../../core/model/headline.ts';
import { stateless, type Metric, type Trigger, type WorldView } from '../../../core/model/invariant.ts';
import { isNote } from '../../../core/model/note.ts';
import type { MetricName } from '../../../core/model/presentation/texts.ts';
import { longestRoundTrip, type Scenario } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { delayAt, meanDelayMs } from '../../../core/model/work/delays.ts';
import { allDelays, measureWork, sumOutcomes, type Outcomes } from '../../../core/model/work/measure.ts';
import { listRecent, type AccountReading } from '../../../core/model/work/reading.ts';
import { joinNames } from '../../../core/util/names.ts';

type Timed = Omit<Headline<null>, 'on' | 'initial' | 'observe'> & {
  /** For each note, how it updates the account. */
  readonly notes: NoteReaders<AccountDraft, void, [Observed]>;
  /** `observe` sees these inputs, and each event with one of the notes after those are read. */
  readonly on?: readonly Trigger[];
  readonly observe?: (work: AccountDraft, observed: Observed) => void;
};

/** A free lock passes to the next waiting client within this time. */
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

/** Joins some of a note's arguments into one key. */
export function keyOf(...parts: readonly (NoteArgs[string] | undefined)[]): string {
  return joinNames(parts.map(String));
}

/** The longest round trip, plus the largest value of a duration setting (or list) in any process of a protocol. */
export function roundTripWith(protocol: string, settings: Settings, name: string): (scenario: Scenario) => Nanoseconds {
  return (scenario) => {
    const own = scenario.processes.filter((process) => process.protocol === protocol);
    const times = own.flatMap(({ config }) => config[name] ?? settings[name]!.default ?? 0).map(Number);
    return longestRoundTrip(scenario) + Math.max(0, ...times);
  };
}

/** A metric that keeps nothing between events. */
export function worldMetric(
  name: MetricName,
  read: (worldView: WorldView, work: () => AccountReading) => number | null,
): Metric<null> {
  return { name, ...stateless, read: (_value, ...present) => read(...present) };
}

/** A metric that reads its protocol's account, and so cannot disagree with the headline. */
export function workMetric(
  name: MetricName,
  read: (outcomes: Outcomes, account: AccountReading) => number | null,
): Metric<null> {
  return worldMetric(name, (_worldView, work) => read(sumOutcomes(work().groups.map(({ whole }) => whole)), work()));
}

export function meanDelayMetric(name: MetricName): Metric<null> {
  return workMetric(name, (outcomes) => meanDelayMs(allDelays(outcomes)));
}

export function delayPercentileMetric(name: MetricName, percent: number): Metric<null> {
  return workMetric(name, (outcomes) => delayAt(allDelays(outcomes), percent, MILLISECOND));
}

/** A figure of the sliding window. */
export function recentMetric(name: MetricName, read: (figures: HeadlineFigures) => number | null): Metric<null> {
  return workMetric(name, (_outcomes, account) => read(measureWork(listRecent(account.groups), account.recent)));
}
