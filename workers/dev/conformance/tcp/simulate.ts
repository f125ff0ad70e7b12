/** A transfer in Netsplit. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import { socketScenario } from '../../../protocols/messaging/scenarios/tcp/build.ts';
import { tcpDefaults } from '../../../protocols/messaging/tcp/settings.ts';
import type { Segment } from '../../../protocols/messaging/tcp/state.ts';
import { registry } from '../../../protocols/registry.ts';
import { bareKernel } from '../run.ts';
import type { Simulated } from '../suite.ts';
import { LIMIT_SECONDS, type Outcome, type Transfer } from './cases.ts';

const untitled = { title: '', watch: '', try: '' };

function scenarioOf(transfer: Transfer): Scenario {
  const { latencyMs, bandwidth, writeIntervalMs, readAfterMs, delayedAck, late: _late, ...same } = transfer;
  return socketScenario({
    id: 'message-conformance',
    text: { en: untitled, zh: untitled },
    direction: { latency: latencyMs * MILLISECOND, bandwidth },
    config: {
      ...same,
      writeInterval: writeIntervalMs * MILLISECOND,
      readAfter: readAfterMs * MILLISECOND,
      delayedAck: delayedAck ? tcpDefaults.delayedAck : 0,
    },
    parameters: [],
  });
}

function eventsOf(scenario: Scenario): TapeEvent[] {
  const kernel = bareKernel(scenario);
  const events: TapeEvent[] = [];
  const limit = LIMIT_SECONDS * SECOND;
  for (let event = kernel.step(limit); event; event = kernel.step(limit)) events.push(event);
  return events;
}

function dataSegmentsOf(events: readonly TapeEvent[]) {
  return events
    .flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'send'))
    .map(({ packet, flight, message }) => ({ packet, flight, segment: message as Segment }))
    .filter(({ segment }) => segment.length > 0);
}

/** A first run finds the packet that is to be late. */
function withLateSegment(scenario: Scenario, { late }: Transfer): Scenario {
  const sent = late && dataSegmentsOf(eventsOf(scenario))[late.segment - 1];
  if (!late || !sent?.flight) return scenario;
  const at = { time: sent.flight.arrive - MILLISECOND, done: 0, order: 0 };
  const delay = { kind: 'delay', packet: sent.packet, by: late.byMs * MILLISECOND } as const;
  return { ...scenario, interventions: [{ id: 'late', at, do: delay }] };
}

function hasReceived({ effects }: TapeEvent, bytes: number): boolean {
  return effects.some(
    (effect) =>
      effect.kind === 'note' &&
      ['tcp.received', 'tcp.gap-closed'].includes(effect.key) &&
      effect.args['until'] === bytes,
  );
}

export function simulate(transfer: Transfer): Simulated<Outcome> {
  const scenario = withLateSegment(scenarioOf(transfer), transfer);
  const events = eventsOf(scenario);
  const segments = dataSegmentsOf(events).map(({ segment }) => segment.seq);
  const last = events.find((event) => hasReceived(event, transfer.bytes));
  const readMs = last ? Math.max(Math.round(last.time / MILLISECOND), transfer.readAfterMs) : null;
  return {
    result: { readMs, segments: segments.length, resent: segments.length - new Set(segments).size },
    warnings: warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code),
  };
}
