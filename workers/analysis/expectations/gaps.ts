/** A gap is something that a check has left unchecked. An expectation with a gap is not met. */
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { parseExpectation, type JudgedExpectation } from '../../core/model/expectation.ts';
import { isSystem } from '../../core/model/members.ts';
import { SECOND, writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import { endOfLoad } from '../../core/model/trace.ts';
import { isRepair } from '../../core/model/work/account.ts';
import { countJudged } from '../../core/model/work/measure.ts';
import { lookUp } from '../../core/util/names.ts';
import { RECORDED_KEY, warningsOf, type Warning } from '../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../io/scenarios/written-warning.ts';
import { countUntimedFailures } from '../../protocols/messaging/capture/headline.ts';
import { isRecorded } from '../figures.ts';
import { measuredAt, nextEventBy, usualEnd, type End } from '../run-to-end.ts';
import type { Runnable } from '../runs/run.ts';
import { packetWarnings, unsentWarnings } from '../verdicts.ts';
import { readOutcomes } from './sample.ts';
import { listUnjudgedWork } from './unjudged-work.ts';

/** An English sentence, and the expectation that it concerns, unless it concerns all. */
export type Gap = { readonly text: string; readonly expectation?: string };

/** The warnings about a recording that hide no request. Any other is a gap. */
const HARMLESS =
  /[.-](read|masked|pauses|tunnels|duplicates|not-ip|unused-ports|selected|estimated|saved-whole|no-traffic|no-delay|sizes|orphans|skewed)$/;

/** The warnings that leave only some figures in doubt. */
const CONCERNED = {
  'warning.spans-no-status': /^(reliability|onTime|failed|done|state|outages|throughputPerS)$/,
  'warning.spans-unit': /^(delay|onTime|late)/,
};

function listRecordingGaps({ key, args }: Warning, expect: readonly string[]): Gap[] {
  if (RECORDED_KEY.test(key) && !HARMLESS.test(key)) {
    const { text } = writtenWarning({ key, args });
    const figures = lookUp(CONCERNED, key);
    return figures ? listAbout(figures, expect).map((expectation) => ({ text, expectation })) : [{ text }];
  }
  const protocols = key === 'warning.capture-read' ? [args['names']].flat().map(String) : [];
  const others = protocols.filter((name) => !/^(HTTP|gRPC|DNS)/.test(name));
  const text = `Only unencrypted HTTP and gRPC are judged, not these messages: ${others.join(', ')}.`;
  return others.length > 0 ? [{ text }] : [];
}

export const listAbout = (figures: RegExp, expect: readonly string[] = []): string[] =>
  expect.filter((text) => figures.test(parseExpectation(text)!.figure));

/** The gaps that are known before a run. A system needs `expect`: its invariants hold even while all requests fail. */
export function listScenarioGaps({ scenario, registry }: Runnable): Gap[] {
  const { expect } = scenario;
  if (!expect?.length) {
    const hasInvariants = protocolsOf(scenario, registry).some(({ invariants }) => invariants.length > 0);
    if (hasInvariants && !isSystem(scenario) && scenario.family !== 'system') return [];
    return [{ text: 'There is nothing to check: the scenario needs "expect", such as expect: [reliability >= 99%].' }];
  }
  const untimed = countUntimedFailures(scenario);
  const hasOwnDeadline = scenario.overdueAfter === undefined && isRecorded({ scenario, registry });
  return [
    ...warningsOf(scenario, registry).flatMap((warning) => listRecordingGaps(warning, expect)),
    ...listAbout(/^delay/, untimed > 0 ? expect : []).map((expectation) => ({
      text: `The delays leave out failed requests without a duration (${untimed}).`,
      expectation,
    })),
    ...listAbout(/^(onTime|late|overdue|state|outages)$/, hasOwnDeadline ? expect : []).map((expectation) => ({
      text: `A recording sets its own deadline for "${expectation}". Bound the delay instead: delayP99Ms<500.`,
      expectation,
    })),
    ...packetWarnings(scenario, registry).map(({ text }) => ({ text })),
  ];
}

const seconds = (time: Nanoseconds): string => `${Number((time / SECOND).toFixed(3))} s`;

function describeUnreachedEvent({ setup, world }: Kernel): string | null {
  // A fault that is planned to outlast the scenario has been checked.
  const { horizon, interventions: planned } = setup.scenario;
  const isPlannedLate = (at: Nanoseconds) => at > horizon && planned.some((each) => each.at.time === at);
  const next = setup.interventions
    .slice(world.intervention)
    .find(({ at, do: action }) => !isRepair(action) || !isPlannedLate(at.time));
  if (!next) return null;
  const action = [next.do.kind, 'node' in next.do && next.do.node].filter((word) => typeof word === 'string').join(' ');
  return `so its event "${action}" at ${seconds(next.at.time)} never happens`;
}

function describeUnreachedLoad({ setup }: Kernel, { until }: End): string | null {
  const { processes, workload } = setup.scenario;
  const lastStart = Math.max(0, ...processes.map(({ config }) => Number(config['start']) || 0));
  if (lastStart >= until && lastStart > 0) return `but some of its load starts at ${seconds(lastStart)}`;
  const lastRequest = workload.reduce((latest, request) => Math.max(latest, request.time), endOfLoad(processes));
  return lastRequest > until ? `but its load is described up to ${seconds(lastRequest)}` : null;
}

function describeUnreachedEnd(kernel: Kernel, end: End): string | null {
  const usual = usualEnd(kernel.setup.scenario);
  const hasEventsLeft = (kernel.nextTime ?? Infinity) <= nextEventBy(kernel, usual);
  const isEarly = hasEventsLeft || measuredAt(kernel, end) < measuredAt(kernel, usual);
  return isEarly ? `before the end of the scenario (until: ${writeDuration(usual.until)})` : null;
}

function describeEarlyEnd(kernel: Kernel, end: End): string | null {
  const unreached =
    describeUnreachedEvent(kernel) ?? describeUnreachedLoad(kernel, end) ?? describeUnreachedEnd(kernel, end);
  const time = end.events === Infinity && !end.atQuiescence ? end.until : measuredAt(kernel, end);
  return unreached && `The run ends at ${seconds(time)}, ${unreached}.`;
}

/** Nothing fails where nothing is asked. Only a protocol that seeks agreement has outages without any work. */
function listUnmeasured(kernel: Kernel, time: Nanoseconds): Gap[] {
  const { folds, world, setup } = kernel;
  const ofHarm = listAbout(/^(failed|late|overdue|outages)$/, setup.scenario.expect);
  return ofHarm
    .filter((text) => countJudged(readOutcomes(kernel, time, text)) === 0)
    .filter((text) => !text.startsWith('outages') || !folds.report(world, time)!.headline.agreement)
    .map((expectation) => ({
      text: `No request or message has ended that "${expectation}" could count.`,
      expectation,
    }));
}

/** What a run that has ended leaves unchecked. */
export function listRunGaps(kernel: Kernel, end: End): Gap[] {
  const time = measuredAt(kernel, end);
  const sentences = [
    describeEarlyEnd(kernel, end) ?? [],
    kernel.undecided.map(({ invariant }) => `“${invariant}” was not judged.`),
    unsentWarnings(kernel).map(({ text }) => text),
  ];
  return [
    ...sentences.flat().map((text) => ({ text })),
    ...listUnjudgedWork(kernel, time),
    ...listUnmeasured(kernel, time),
  ];
}

/** An expectation that holds is not met as long as a gap concerns it. */
export function withGaps(judged: JudgedExpectation, gaps: readonly Gap[]): JudgedExpectation {
  const gap = judged.met && gaps.find(({ expectation = judged.text }) => expectation === judged.text);
  return gap ? { ...judged, met: false, incomplete: gap.text } : judged;
}

export const sentencesOf = (gaps: readonly Gap[]): string[] => [...new Set(gaps.map(({ text }) => text))];
