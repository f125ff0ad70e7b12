/** The broker part of a system, and its clients' connections to it. */
import type { NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import type { Call } from './calls.ts';
import type { TraceModel } from './fit/model.ts';
import { distinct, every, grouped, median, sum, type Message } from './messages.ts';
import { filterOf } from './mqtt.ts';

const TOPICS_MAX = 20;
const BROKERS_MAX = 9;
const PARTITIONS_MAX = 64;

/** The busiest first. */
export function topicsOf(calls: readonly Call[]): readonly string[] {
  const topics = [...grouped(calls, ({ topic }) => topic || 'messages')];
  return topics
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([topic]) => topic)
    .slice(0, TOPICS_MAX);
}

export class BrokerPart {
  /** The hosts of the broker; the first one names the part. */
  readonly hosts: readonly NodeId[];
  readonly #transfers: readonly Call[];
  readonly #consumed: ReadonlyMap<NodeId, readonly Call[]>;

  constructor(transfers: readonly Call[]) {
    this.hosts = distinct(transfers.map(({ to }) => to));
    this.#transfers = transfers;
    this.#consumed = grouped(
      transfers.filter(({ arrow }) => arrow === 'consumes'),
      ({ from }) => from,
    );
  }

  get guessesGroups(): boolean {
    return [...this.#consumed.values()].some(([call]) => call!.group === undefined);
  }

  /** Consumers whose group is not named share a topic's messages if together they get no more than was published. */
  #groupOf(host: NodeId): string {
    const own = this.#consumed.get(host)!;
    const topic = topicsOf(own)[0]!;
    const count = (arrow: Call['arrow']): number =>
      this.#transfers.filter(
        (call) => call.arrow === arrow && call.topic === topic && (arrow === 'publishes' || call.group === undefined),
      ).length;
    const name = topic.replace(/[/#+*]/g, '-');
    return own[0]!.group || (count('consumes') < 1.5 * count('publishes') ? name : `${name}-${host}`);
  }

  /** @param name of the broker's part */
  consumes(host: NodeId, name: string): JsonObject {
    const own = this.#consumed.get(host);
    if (!own) return {};
    const [{ kind }, group, topics] = [own[0]!, this.#groupOf(host), topicsOf(own)];
    if (kind === 'rabbitmq') return { consumes: `${name}/${group}` };
    return { consumes: (kind === 'mqtt' ? [filterOf(topics)] : topics).map((topic) => `${name}/${topic}`), group };
  }

  #queues(): readonly JsonObject[] {
    const queues = grouped([...this.#consumed], ([host]) => this.#groupOf(host));
    return [...queues].map(([name, own]) => ({ name, bindings: topicsOf(own.flatMap(([, calls]) => calls)) }));
  }

  /** Each partition gives a group one message at a time, so their number is a limit, known where spans name them. */
  #fitPartitions(model: TraceModel): JsonObject {
    const count = this.#transfers.reduce((most, { span }) => Math.max(most, (span?.partition ?? -1) + 1), 0);
    const [busiest] = [...this.#consumed.keys()].map((host) => model.listTimes(host)).sort((a, b) => sum(b) - sum(a));
    const seen = count > 0 && count < PARTITIONS_MAX ? { count, isInferred: true } : undefined;
    return busiest ? model.noteLimit(this.hosts[0]!, 'partitions', busiest, seen) : {};
  }

  /** @param messages the captured messages of the broker's protocol. A trace has none, and passes its model */
  settings(messages: readonly Message[], traced: TraceModel | false): JsonObject {
    const { kind } = this.#transfers[0]!;
    const bytes = median(this.#transfers.map((call) => call.bytes));
    const common = { is: kind, ...(bytes ? { messageBytes: bytes } : {}) };
    const values = (name: string): readonly number[] =>
      messages.flatMap(({ fields }) => every(fields, name)).map(Number);
    if (kind === 'mqtt') return { ...common, qos: median(values('qos').filter((qos) => qos <= 2)) ?? 0 };
    if (kind === 'rabbitmq') {
      const [prefetch] = values('prefetch_count');
      return { ...common, queues: this.#queues(), ...(prefetch !== undefined && { prefetch }) };
    }
    const partitions = values('partition_id').reduce((most, id) => Math.max(most, id + 1), this.#consumed.size || 1);
    const [acks = -1] = values('required_acks');
    return {
      ...common,
      brokers: Math.min(BROKERS_MAX, this.hosts.length),
      partitions: Math.min(PARTITIONS_MAX, partitions),
      ...(traced && this.#fitPartitions(traced)),
      ...(acks !== -1 && { acks: String(acks), 'enable.idempotence': false }),
    };
  }
}
