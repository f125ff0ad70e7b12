/** A capture as a run that can be stepped through: its hosts are nodes, and its packets leave when they did. */
import { LINKS_MAX, NODES_MAX } from '../graphs/graph.ts';
import { slug } from '../scenarios/graph-scenario.ts';
import type { Warning } from '../scenarios/warnings.ts';
import { fileError } from '../text/file-error.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { SCENARIO_VERSION, type Scenario, type ScenarioText } from '../../core/model/scenario.ts';
import { DAY, MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { IndexedCapture } from '../../protocols/messaging/capture/contents.ts';
import type { Config, Sighting } from '../../protocols/messaging/capture/state.ts';
import { maxBy } from '../../core/util/list.ts';

/** The content of a capture, in any file format. */
export type CapturedRun = {
  /** The name of the file. */
  readonly title: string;
  readonly nodes: Scenario['topology']['nodes'];
  readonly links: Scenario['topology']['links'];
  /** In the order in which they were sent. */
  readonly packets: readonly Sighting[];
  /** Requests of HTTP, in the order in which they began. */
  readonly requests?: Config['requests'];
  /** Replaces the packets and requests in the scenario. */
  readonly attachment?: IndexedCapture;
  /** For traces, whose nodes are services: the text about their requests, and the opening view. */
  readonly overview?: Pick<Scenario, 'text' | 'opening'>;
  /** Notes on recognised, ignored and estimated data. The page and the command line show them on each opening. */
  readonly warnings: readonly Warning[];
};

/** The protocols that most packets have, the most frequent first. */
function usual(packets: readonly Sighting[]): string {
  const counts = new Map<string, number>();
  for (const { protocol } of packets) counts.set(protocol, (counts.get(protocol) ?? 0) + 1);
  const names = [...counts].toSorted(([, a], [, b]) => b - a).map(([name]) => name);
  // An application protocol is more informative than its transport.
  const above = names.filter((name) => !['tcp', 'udp', 'ip', 'icmp'].includes(name));
  return (above.length > 0 ? above : names).slice(0, 3).join(', ');
}

function textOf({ title, nodes, packets }: CapturedRun, length: Nanoseconds): InEachLanguage<ScenarioText> {
  const seconds = String(Math.round((length / SECOND) * 1000) / 1000);
  const protocols = usual(packets);
  return {
    en: {
      title,
      watch: `${packets.length} packets (${protocols}) between ${nodes.length} hosts in ${seconds} s, at the times at which they were captured.`,
      try: 'Step from packet to packet, and click one to see its bytes. The packet list accepts Wireshark-style display filters.',
    },
    zh: {
      title,
      watch: `${nodes.length} 台主机在 ${seconds} s 里的 ${packets.length} 个数据包（${protocols}），时刻与抓包时相同。`,
      try: '逐个数据包单步前进，点击一个就能看到它的字节。数据包列表支持 Wireshark 的过滤语法。',
    },
  };
}

/** The broker is the sender of a delivery, and the receiver of every other operation on a queue. */
const brokersOf = ({ from, to, moves = [] }: Sighting): readonly NodeId[] =>
  moves.flatMap(({ does }) => (does === 'hand' || does === 'take' ? [from] : to));

/** Classifies nodes as brokers, publishers and others; empty if no packet shows a queue. */
function partsOf(nodes: readonly NodeId[], packets: readonly Sighting[]): JsonObject {
  const moving = packets.filter(({ moves }) => moves !== undefined);
  const brokers = new Set(moving.flatMap(brokersOf));
  if (brokers.size === 0) return {};
  const publishers = new Set(
    moving.flatMap(({ from, moves = [] }) =>
      moves.some(({ does }) => does === 'put') && !brokers.has(from) ? [from] : [],
    ),
  );
  return {
    brokers: [...brokers],
    publishers: [...publishers],
    consumers: nodes.filter((node) => !brokers.has(node) && !publishers.has(node)),
  };
}

/** The public fields of an attachment are JSON; the page's handle of its file passes for an empty object. */
const asJson = (attachment: object): JsonObject => attachment as JsonObject;

const endOf = ({ start, phases }: Config['requests'][number]): Nanoseconds =>
  phases.reduce((sum, phase) => sum + phase, start);

/** Where and when the last request ends, if that is after `time`. */
function findEndAfter(time: Nanoseconds, { requests = [], nodes }: CapturedRun): Config['end'] {
  const last = maxBy(requests, endOf);
  return last && endOf(last) > time ? { node: last.call?.from ?? nodes[0]!.id, time: endOf(last) } : null;
}

/** Virtual time ends after 104 days. A machine that sets its clock while it captures makes a capture of decades. */
export const DAYS_MAX = 100;

/** @throws InputError where there are more hosts or days than can be shown */
export function scenarioOf(story: CapturedRun): Scenario {
  const { title, nodes, links, packets, requests, attachment, overview, warnings } = story;
  if (nodes.length > NODES_MAX || links.length > LINKS_MAX) {
    throw fileError('capture.hosts', {
      count: nodes.length,
      links: links.length,
      maximum: NODES_MAX,
      maximumLinks: LINKS_MAX,
    });
  }
  const latencies = new Map(nodes.map(({ id }) => [id, new Map<NodeId, Nanoseconds>()]));
  for (const { ends, directions } of links) {
    latencies.get(ends[0])?.set(ends[1], directions[0].latency);
    latencies.get(ends[1])?.set(ends[0], directions[0].latency);
  }
  const latencyOf = (from: NodeId, to: readonly NodeId[]): Nanoseconds =>
    to.reduce((most, one) => Math.max(most, latencies.get(from)?.get(one) ?? 0), 0);
  const lastArrival = packets.reduce((latest, { time, from, to }) => Math.max(latest, time + latencyOf(from, to)), 0);
  const end = findEndAfter(lastArrival, story);
  const horizon = (end?.time ?? lastArrival) + MILLISECOND;
  if (horizon > DAYS_MAX * DAY) {
    throw fileError('capture.too-long', { days: Math.ceil(horizon / DAY), maximum: DAYS_MAX });
  }
  return {
    version: SCENARIO_VERSION,
    id: `message-${slug(title.replace(/\.(gz|pcapng|pcap|cap|har|log|txt)/gi, ''))}`,
    family: 'message',
    text: textOf(story, horizon),
    seed: 1,
    topology: { nodes, links },
    processes: [
      {
        protocol: 'capture',
        nodes: 'all',
        config: {
          ...(attachment ? { attachment: asJson(attachment) } : { packets, ...(requests && { requests }) }),
          ...(end && !overview && { end }),
          ...(warnings.length > 0 && { warnings }),
          ...(overview && { services: nodes.map(({ id }) => id) }),
          ...partsOf(
            nodes.map(({ id }) => id),
            packets,
          ),
        },
      },
    ],
    parameters: [],
    workload: [],
    interventions: [],
    bugs: [],
    ttl: 64,
    horizon,
    opening: { time: packets[0]?.time ?? 0, speed: 'even' },
    ...overview,
  };
}
