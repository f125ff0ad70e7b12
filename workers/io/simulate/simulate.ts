/** From a capture, an HTTP archive or a trace to a scenario in the short form, which can be cut and changed. */
import { findSampling } from './fit/arrivals.ts';
import { compareEndpoints } from './fit/check.ts';
import { balancerBefore } from './fit/model.ts';
import { isDrawn } from '../../core/model/part-positions.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { NodeId, NodeSpec } from '../../core/model/topology.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { fileError } from '../text/file-error.ts';
import { RESERVED_NAMES } from '../text/validate.ts';
import { brokerSetting } from './broker.ts';
import { compared } from './compare.ts';
import { grouped, rateOf, rounded } from './messages.ts';
import { systemSetting } from './parts.ts';
import { producerOf } from './roles.ts';
import type { Setting } from './setting.ts';
import { flowsOf, trafficIn, type Traffic } from './traffic.ts';

const LEFT_OUT_MAX = 20;

/** A part is named after its host, without the characters that arrows use. */
function partNames(hosts: readonly NodeSpec[]): (host: NodeId) => string {
  const namesakes = grouped(hosts, ({ label }) => label);
  const labels = new Map<NodeId, string>();
  for (const { id, label, name = label } of hosts) {
    const own = namesakes.get(label)!.length > 1 ? name : label;
    labels.set(id, own).set(producerOf(id), producerOf(own)).set(balancerBefore(id), balancerBefore(own));
  }
  const names = new Map<NodeId, string>();
  const taken = new Set(['all', '', ...RESERVED_NAMES]);
  return (host) => {
    if (names.has(host)) return names.get(host)!;
    const plain = (labels.get(host) ?? host).replace(/[/#+*\s]+/g, '-').slice(0, 60);
    let name = plain;
    for (let number = 2; taken.has(name); number++) name = `${plain}_${number}`;
    taken.add(name);
    names.set(host, name);
    return name;
  };
}

/** The hosts that the scenario lacks, and the calls that it lacks between those that it has. */
function leftOutOf(hosts: readonly NodeSpec[], { calls, ignored = [] }: Traffic, setting: Setting): readonly string[] {
  const has = (host: NodeId): boolean => setting.hosts.includes(host);
  const kept = flowsOf(setting.calls);
  // The calls of the loopback address may have gone to the program that made them.
  const parts = new Set(setting.calls.flatMap(({ from, to }) => [from, to]));
  const dropped = [...flowsOf(calls)].flatMap(([key, [call]]) => {
    const { from, arrow, to } = call!;
    return arrow === 'calls' && !kept.has(key) && parts.has(from) && has(to)
      ? [`${setting.nodeOf(from)} → ${setting.nodeOf(to)}`]
      : [];
  });
  const names = [...ignored, ...dropped, ...hosts.flatMap(({ id, label }) => (has(id) ? [] : [label]))];
  return names.length > LEFT_OUT_MAX ? [...names.slice(0, LEFT_OUT_MAX), `… +${names.length - LEFT_OUT_MAX}`] : names;
}

function textsOf({ id, text: { en, zh } }: Scenario, { sampled }: Traffic) {
  const from =
    sampled === undefined
      ? { en: 'it', zh: '记录' }
      : { en: `its first ${sampled} packets`, zh: `记录的前 ${sampled} 个数据包` };
  return {
    id: `${id.slice(0, 80)}-simulated`,
    title: { en: `${en.title}, simulated`, zh: `${zh.title}（模拟）` },
    watch: {
      en: `Each host has the role that the recording shows. Rates, sizes and times are estimated from ${from.en}.`,
      zh: `每台主机的角色与记录中相同，速率、大小和耗时都根据${from.zh}估算。`,
    },
    try: {
      en: 'Cut a link or crash a host, and see what would have happened.',
      zh: '切断一条链路，或者让一台主机崩溃，看看当时会发生什么。',
    },
  };
}

/** @throws InputError where the capture has nothing that could be simulated */
export function simulated(capture: Scenario, registry: Registry): Scenario {
  // A drawing is a system as soon as it is read.
  if (isDrawn(capture.source?.document)) return capture;
  const hosts = capture.topology.nodes;
  const traffic = trafficIn(capture);
  const setting = brokerSetting(traffic, hosts, registry) ?? systemSetting(traffic, partNames(hosts));
  if (!setting && traffic.ignored?.length) throw fileError('capture.not-simulated', { names: traffic.ignored });
  if (!setting) throw fileError('capture.no-setting');
  const { watch, try: tried, ...names } = textsOf(capture, traffic);
  const document = { ...names, ...setting.document, watch, try: tried };
  const leftOut = leftOutOf(hosts, traffic, setting);
  const { scenario } = expandShort(document, registry);
  const { traced } = setting;
  const warnings = new Map(warningsOf(capture, registry).map(({ key, args }) => [key, args]));
  const masked = warnings.get('warning.spans-masked')?.['count'];
  const guessed = [...setting.guessed, ...(warnings.has('warning.spans-orphans') ? ['parents'] : [])];
  const sampled = findSampling(traced?.requests ?? []);
  const recorded = {
    ...(traced && {
      requestsPerS: rounded(sampled * rateOf(traced.requests.map(({ time }) => time))),
      workers: traced.limits,
      endpoints: compareEndpoints(traced.listSamples(), scenario, registry),
    }),
    ...(sampled > 1 && { sampled }),
    ...(traced?.unanswered.length && { unanswered: traced.unanswered }),
    compared: compared(setting, scenario, registry),
    ...(guessed.length > 0 && { guessed }),
    ...(leftOut.length > 0 && { leftOut }),
    ...(typeof masked === 'number' && { masked }),
  };
  return expandShort({ ...document, recorded }, registry).scenario;
}
