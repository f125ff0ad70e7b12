/** The rates and latencies of a recording beside those of its simulation. */
import { Kernel } from '../../core/kernel/kernel.ts';
import { isNote } from '../../core/model/note.ts';
import { finish } from '../../core/util/finish.ts';
import { withSourceSettings } from '../scenarios/short/source.ts';
import { ipOf } from '../../core/model/address.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND, writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { captureOf } from '../packets/capture.ts';
import { unlessInvalid } from '../text/input-error.ts';
import { idOf } from '../captures/hosts.ts';
import { readCapture } from '../captures/read.ts';
import type { Call } from './calls.ts';
import { grouped, lengthOf, mean, rounded } from './messages.ts';
import type { Setting } from './setting.ts';
import { flowsOf, trafficIn } from './traffic.ts';

/** The events of the simulation that are measured: about a second of computing. */
const EVENTS = 12_000;

/** The busiest flows are compared. */
const FLOWS_MAX = 12;

/** The reader of captures needs acknowledgements to tell a link's delay from a pause, so calls go over TCP here. */
function captureOfStart(model: Scenario, registry: Registry): Scenario | null {
  const hasMessages = model.processes.some(({ transport }) => transport);
  const scenario = (hasMessages && withSourceSettings(model, { transport: 'tcp' }, registry)) || model;
  const setup = { scenario, seed: scenario.seed, registry, interventions: [] };
  const capture = finish(captureOf(setup, EVENTS, 'pcapng', undefined, scenario.horizon));
  // A simulation without packets has nothing to compare.
  return unlessInvalid(() => readCapture('simulated.pcapng', capture));
}

/** The calls as their callers time them. Over TCP they would pay for handshakes, which a trace's model does not have. */
function timeCalls(scenario: Scenario, registry: Registry) {
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: [], folds: 'none' });
  const returns = [];
  for (let event; kernel.world.event < EVENTS && (event = kernel.step(scenario.horizon));) {
    returns.push(...event.effects.flatMap((effect) => (isNote(effect, ['service.return']) ? effect.args : [])));
  }
  return returns;
}

/** The calls of the simulation, with the names of its parts or nodes. */
function simulatedCalls({ traced, nodeOf }: Setting, scenario: Scenario, registry: Registry): readonly Call[] {
  const capture = captureOfStart(scenario, registry);
  if (!capture) return [];
  // A balancer that the recording does not show counts as its service.
  const behind = new Map(
    [...(traced?.balancers.keys() ?? [])].map((host) => [nodeOf(traced!.enter(host)), nodeOf(host)]),
  );
  const partOf = (node: NodeId): string => {
    const part = scenario.processes.find(({ protocol, nodes }) => protocol === 'service' && nodes.includes(node))
      ?.config['part'];
    return typeof part === 'string' ? (behind.get(part) ?? part) : node;
  };
  const ids = new Map(scenario.topology.nodes.map(({ id }, at) => [idOf(ipOf(at + 1)), partOf(id)]));
  const timed = grouped(traced ? timeCalls(scenario, registry) : [], ({ node, part }) =>
    JSON.stringify([partOf(node), behind.get(part) ?? part]),
  );
  return trafficIn(capture).calls.map((call) => {
    const [from, to] = [ids.get(call.from) ?? '', ids.get(call.to) ?? ''];
    const latency = mean((timed.get(JSON.stringify([from, to])) ?? []).map(({ took }) => took * MILLISECOND));
    return { ...call, from, to, ...(latency !== null && { latency }) };
  });
}

/** The load's duration, from the calls by hosts without callers. Rates count over this time, not over a burst. */
function loadLengthOf(calls: readonly Call[]): Nanoseconds {
  const driven = new Set(calls.flatMap(({ from, arrow, to }) => (arrow === 'consumes' ? from : to)));
  const flows = [...flowsOf(calls.filter(({ from }) => !driven.has(from))).values()];
  const [busiest = []] = flows.toSorted((a, b) => b.length - a.length);
  const times = flows
    .flat()
    .map(({ time }) => time)
    .toSorted((a, b) => a - b);
  return Math.max(lengthOf(busiest.map(({ time }) => time)), (times.at(-1) ?? 0) - (times[0] ?? 0));
}

function figuresOf(calls: readonly Call[], length: Nanoseconds): JsonObject {
  const latency = mean(calls.flatMap((call) => call.latency ?? []));
  return {
    ...(length > 0 && { rate: `${rounded((calls.length * SECOND) / length)}/s` }),
    ...(latency !== null && { latency: writeDuration(Math.round(rounded(latency))) }),
  };
}

export function compared(setting: Setting, scenario: Scenario, registry: Registry): readonly JsonObject[] {
  const { calls, nodeOf } = setting;
  const labels = new Map(scenario.topology.nodes.map(({ id, label }) => [id, label]));
  const labelOf = (node: NodeId): string => labels.get(node) ?? node;
  const again = simulatedCalls(setting, scenario, registry);
  const [length, simulatedLength] = [loadLengthOf(calls), loadLengthOf(again)];
  const simulated = flowsOf(again);
  const recorded = [...flowsOf(calls.map((call) => ({ ...call, from: nodeOf(call.from), to: nodeOf(call.to) })))];
  const busiest = new Set(recorded.toSorted(([, a], [, b]) => b.length - a.length).slice(0, FLOWS_MAX));
  return recorded
    .filter((flow) => busiest.has(flow))
    .map(([key, own]) => {
      const { from, arrow, to } = own[0]!;
      const [sender, receiver] = arrow === 'consumes' ? [to, from] : [from, to];
      return {
        from: labelOf(sender),
        to: labelOf(receiver),
        recorded: figuresOf(own, length),
        simulated: figuresOf(simulated.get(key) ?? [], simulatedLength),
      };
    });
}
