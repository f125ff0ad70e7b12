/** A gap is a sentence about something that a check has left unchecked. With `--strict`, any gap fails the command. */
import { isRecorded } from '../../../analysis/figures.ts';
import { packetWarnings } from '../../../analysis/verdicts.ts';
import { protocolsOf } from '../../../core/kernel/protocols.ts';
import { countUntimedFailures } from '../../../protocols/messaging/capture/headline.ts';
import { withWorkerPool } from './shards.ts';
import { RECORDED_KEY, warningsOf, writtenWarning, type Warning } from '../../../io/scenarios/warnings.ts';
import type { Context } from './context.ts';
import { isSystem } from '../../../core/model/members.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';

/** The warnings about a recording that hide no request. Any other is a gap. */
const HARMLESS =
  /[.-](read|masked|pauses|tunnels|duplicates|not-ip|unused-ports|selected|estimated|saved-whole|no-traffic|no-delay|sizes|orphans|skewed)$/;

function listRecordingGaps({ key, args }: Warning): string[] {
  if (RECORDED_KEY.test(key) && !HARMLESS.test(key)) return [writtenWarning({ key, args }).text];
  const protocols = key === 'warning.capture-read' ? [args['names']].flat().map(String) : [];
  const others = protocols.filter((name) => !/^(HTTP|gRPC|DNS)/.test(name));
  return others.length > 0
    ? [`Only unencrypted HTTP and gRPC are judged, not these messages: ${others.join(', ')}.`]
    : [];
}

/** The gaps that are known before a run. A system needs `expect`: its invariants hold even while all requests fail. */
export function listScenarioGaps({ scenario, registry }: Runnable): string[] {
  if (scenario.expect?.length) {
    const unread = warningsOf(scenario, registry).flatMap(listRecordingGaps);
    const untimed = scenario.expect.some((text) => text.startsWith('delay')) ? countUntimedFailures(scenario) : 0;
    if (untimed > 0) unread.push(`The delays leave out failed requests without a duration (${untimed}).`);
    const ofDeadline = scenario.expect.find((text) => /^(onTime|late|overdue|state|outages)\b/.test(text));
    if (ofDeadline && scenario.overdueAfter === undefined && isRecorded({ scenario, registry })) {
      unread.push(`A recording sets its own deadline for "${ofDeadline}". Bound the delay instead: delayP99Ms<500.`);
    }
    return [...unread, ...packetWarnings(scenario, registry).map(({ text }) => text)];
  }
  const hasInvariants = protocolsOf(scenario, registry).some(({ invariants }) => invariants.length > 0);
  if (hasInvariants && !isSystem(scenario) && scenario.family !== 'system') return [];
  return ['There is nothing to check: the scenario needs "expect", such as expect: [reliability >= 99%].'];
}

/** Runs the scenario unchanged, and lists its misses and gaps. A search changes its events, load, length or seed. */
export async function judgeAsWritten(
  { scenario }: Runnable,
  context: Context,
  subject = 'Run as it is written, the scenario',
): Promise<string[]> {
  if (!scenario.expect?.length) return [];
  const method = { until: null, warmUp: { share: 0 }, metrics: [] };
  const run = await withWorkerPool(context, async (workerPool) => workerPool.measure(scenario, method));
  if (!run) return ['The run of the scenario as it is written was interrupted.'];
  const failed = (run.missed ?? []).concat(run.violation ?? []);
  return [...failed.map((text) => `${subject} misses "${text}".`), ...(run.gaps ?? [])];
}

/** The `expect` and `gaps` of a search's result. Only `--strict` and shards pay for a run of the unchanged scenario. */
export async function describeCheck(
  loaded: Runnable,
  { strict, shard }: { readonly strict?: true; readonly shard?: string },
  context: Context,
): Promise<{ expect?: string[]; gaps?: string[] }> {
  const { expect } = loaded.scenario;
  const gaps = listScenarioGaps(loaded);
  if (!expect) return { gaps };
  if (!strict && shard === undefined) return { expect: [...expect] };
  return { expect: [...expect], gaps: [...gaps, ...(await judgeAsWritten(loaded, context))] };
}
