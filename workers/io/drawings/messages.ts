/** An arrow to a broker publishes, and one from it consumes. */
import { grouped } from '../../core/util/list.ts';
import { reachedFrom } from '../configs/containers.ts';
import type { Omission } from '../configs/imported.ts';
import { listParts, turned } from './calls.ts';
import { addPart, isBroker, omit, type Link, type Part } from './parts.ts';

const CONSUMES = /consum|subscri|listen|\bpoll|\bpull|dequeue|\bread|消费|订阅|监听/i;
const PUBLISHES = /publish|produc|emit|enqueue|send|push|发布|生产|发送/i;
const CONSUMER = /worker|consumer|subscriber|listener|消费者/;

/** Stands in `needs` between publishers and consumers. Without a name it is the broker's usual topic. */
export type Topic = Part & { readonly broker: Part };

export const isTopic = (part: Part): part is Topic => 'broker' in part;

/** Maps each part to one of those that the pairs join with it: a product's box rather than a queue's. */
function unite(pairs: readonly (readonly [Part, Part])[]): (part: Part) => Part {
  const joined = new Map<Part, Part>();
  const find = (part: Part): Part => (joined.has(part) ? find(joined.get(part)!) : part);
  for (const pair of pairs) {
    const [first, second] = pair.map(find).sort((a, b) => Number(b.role === b.kind) - Number(a.role === a.kind));
    if (first !== second) joined.set(second!, first!);
  }
  return find;
}

/** A consumer is often drawn pointing at its queue. Without a head, as in Compose: who gets requests publishes. */
function orient(link: Link, requested: ReadonlySet<Part>): Link {
  const toBroker = isBroker(link.to) ? link : turned(link);
  const { from, label, directed } = toBroker;
  if (directed && toBroker !== link) return link;
  if (PUBLISHES.test(label)) return toBroker;
  return CONSUMES.test(label) || (!directed && (CONSUMER.test(from.name) || !requested.has(from)))
    ? turned(toBroker)
    : toBroker;
}

/** A worker whose only arrow from anywhere is its own to a queue takes its work from there. */
function withIdleWorkers(links: readonly Link[], requested: ReadonlySet<Part>): readonly Link[] {
  const isIdle = (part: Part): boolean =>
    CONSUMER.test(part.name) && !requested.has(part) && links.every(({ to }) => to !== part);
  return links.map((link) => (isIdle(link.from) && !PUBLISHES.test(link.label) ? turned(link) : link));
}

/** An instance has one client of each kind of broker, so the queues that a service uses are topics of one broker. */
function findBrokers(links: readonly Link[]): (queue: Part) => Part {
  const uses = links.map((link) => (isBroker(link.to) ? link : turned(link)));
  const pairs = [...grouped(uses, ({ from }) => from).values()].flatMap((own) =>
    own.map(({ to }) => [own.find((first) => first.to.kind === to.kind)!.to, to] as const),
  );
  return unite(pairs);
}

/** Where consumers publish to their own queue again, each publisher gets a topic, so that no message goes round. */
function listTopics(queue: Part, links: readonly Link[], broker: Part, isAlone: boolean): readonly Topic[] {
  const publishers = new Set(links.flatMap(({ from, to }) => (to === queue ? from : [])));
  const reached = new Set([queue]);
  for (const part of reached) {
    const sent = links.flatMap(({ from, to }) => (from === part ? to : []));
    for (const next of [...part.needs, ...sent]) reached.add(next);
  }
  const isCircular = [...publishers].some((publisher) => reached.has(publisher));
  const groups = isCircular ? [...publishers].map((publisher) => [publisher]) : [[...publishers]];
  return groups.map((own) => {
    const name = [...(isAlone ? [] : [queue.name]), ...(isCircular ? [own[0]!.name] : [])].join('-');
    const topic = { ...addPart(name, broker.kind), broker };
    for (const publisher of own) publisher.needs.add(topic);
    return topic;
  });
}

/** Only Kafka lets a consumer read several topics, and only of one broker. A topic that nobody reads yet comes first. */
function subscribe(consumer: Part, offered: readonly Topic[], all: readonly Topic[]): boolean {
  const read = all.filter(({ needs }) => needs.has(consumer));
  if (offered.some((topic) => read.includes(topic))) return true;
  const caused = reachedFrom([consumer]);
  const [topic] = offered
    .filter(
      (each) => !caused.has(each) && read.every(({ broker }) => broker === each.broker && broker.kind === 'kafka'),
    )
    .sort((a, b) => a.needs.size - b.needs.size);
  topic?.needs.add(consumer);
  return topic !== undefined;
}

/**
 * Connects publishers and consumers through topics, once the calls are connected.
 * @param drawn the arrows that begin or end at a broker, those nearest to the clients first
 */
export function connectMessages(
  drawn: readonly Link[],
  requested: ReadonlySet<Part>,
  leftOut: Omission[],
): readonly Topic[] {
  const isInner = ({ from, to }: Link): boolean => isBroker(from) && isBroker(to);
  // An exchange with its queues, or the servers of a cluster.
  const queueOf = unite(drawn.filter(isInner).map(({ from, to }) => [from, to]));
  const outer = drawn.filter((link) => !isInner(link)).map((link) => orient(link, requested));
  const links = withIdleWorkers(outer, requested).flatMap((link) => {
    const other = isBroker(link.to) ? link.from : link.to;
    const isPossible =
      ['service', 'balancer'].includes(other.kind) || (other.kind === 'clients' && other === link.from);
    if (!isPossible) leftOut.push(omit(link));
    return isPossible ? { ...link, from: queueOf(link.from), to: queueOf(link.to) } : [];
  });
  const [brokerOf, queues] = [findBrokers(links), listParts(links).filter(isBroker)];
  const topics = new Map(
    queues.map((queue) => {
      const isAlone = queues.every((other) => other === queue || brokerOf(other) !== brokerOf(queue));
      return [queue, listTopics(queue, links, brokerOf(queue), isAlone)];
    }),
  );
  const all = [...topics.values()].flat();
  for (const link of links.filter(({ from }) => isBroker(from))) {
    if (!subscribe(link.to, topics.get(link.from)!, all)) leftOut.push(omit(link));
    else if (link.to.kind === 'balancer') link.to.kind = 'service';
  }
  return all;
}
