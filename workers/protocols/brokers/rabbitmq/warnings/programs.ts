/** Programs whose settings have no effect, and whose messages go nowhere. */
import { SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isObject, type Json } from '../../../../core/util/json.ts';
import { shown } from '../../../../core/util/shown.ts';
import { largestMessage } from '../broker/limits.ts';
import { ownOf, sequelOf } from '../clients/consumer.ts';
import { draftOf, type Draft } from '../clients/producer.ts';
import { usualVhost, type Definitions, type QueueRules } from '../definitions/definitions.ts';
import { DEFAULT_VHOST, qualified } from '../definitions/names.ts';
import { misshapenHeader, withSelectedKeys } from '../headers.ts';
import { route } from '../routing.ts';
import type { Config, Request } from '../state.ts';
import { findingIf, noEffectIf, type Finding } from './finding.ts';

export type Program = { readonly node: NodeId; readonly config: Config; readonly requests: readonly Request[] };
/** `broker`: the settings of the first broker. */
type Cluster = { readonly broker: Config; readonly definitions: Definitions };

/** The number of messages examined for settings whose values are used in turn. */
const DRAFTS_MAX = 64;

const vhostOf = ({ config }: Program, { definitions }: Cluster): string => config.vhost || usualVhost(definitions);

function draftsOf({ node, config }: Program): readonly Omit<Draft, 'persistent'>[] {
  const turns = [config.messageKeys, config.priority, config.headers].map(
    (list) => (Array.isArray(list) && list.length) || 1,
  );
  const count = Math.min(
    DRAFTS_MAX,
    turns.reduce((product, length) => product * length),
  );
  const own = config.producers.includes(node) ? Array.from({ length: count }, (_, at) => draftOf(config, at + 1)) : [];
  const sequel = config.consumers.includes(node) ? sequelOf(config, node, {}) : null;
  return sequel ? [...own, sequel] : own;
}

function queuesReadBy(program: Program, cluster: Cluster): readonly string[] {
  const { node, config, requests } = program;
  const asked = requests.flatMap((request) =>
    request.kind === 'get' || request.kind === 'consume' ? [request.queue] : [],
  );
  const own = config.consumers.includes(node) ? [ownOf(config, node, config.consume)] : [];
  return [...own, ...asked].map((name) => qualified(vhostOf(program, cluster), name));
}

function ofSettings({ node, config }: Program, { broker }: Cluster): readonly Finding[] {
  const [produces, consumes] = [config.producers.includes(node), config.consumers.includes(node)];
  const headers: readonly Json[] = Array.isArray(config.headers) ? config.headers : [config.headers];
  const misshapen = produces ? headers.find((each) => !isObject(each) || misshapenHeader(each)) : undefined;
  const idle = (condition: boolean, what: string, other: string) =>
    noEffectIf(consumes && condition, what, other, node);
  return [
    ...findingIf(
      produces && config.messageBytes > largestMessage(broker),
      'too-large',
      String(largestMessage(broker)),
      node,
    ),
    ...findingIf(misshapen !== undefined, 'refused', `headers: ${shown(misshapen)}`, node),
    ...findingIf(config.heartbeat % SECOND !== 0, 'whole-seconds', 'heartbeat', node),
    ...config.addresses.flatMap((address) =>
      findingIf(!broker.brokers.includes(address), 'no-such-broker', address, node),
    ),
    ...idle(config['no-ack'] && config.prefetch > 0, 'prefetch', 'no-ack'),
    ...idle(
      config.acknowledge === 'after-confirm' && !config.confirms,
      'acknowledge: after-confirm',
      'confirms: false',
    ),
    ...idle(config.acknowledge === 'after-confirm' && config['no-ack'], 'acknowledge: after-confirm', 'no-ack'),
  ];
}

function ofPriority(
  priority: number,
  { name, quorum, maxPriority }: QueueRules,
  { version }: Config,
): readonly Finding[] {
  if (quorum) return findingIf(priority > 0 && version === '3.13', 'priority-ignored', 'priority', name);
  if (maxPriority === 0) return findingIf(priority > 0, 'priority-ignored', 'priority', name);
  return findingIf(priority > maxPriority, 'priority-clamped', String(maxPriority), name);
}

function ofMessages(program: Program, cluster: Cluster, read: ReadonlySet<string>): readonly Finding[] {
  const { definitions, broker } = cluster;
  const { node } = program;
  const vhost = vhostOf(program, cluster);
  const routes = draftsOf(program).map((draft) => {
    const content = withSelectedKeys({ ...draft, origin: node, number: 0, bytes: 0, persistent: true });
    const names = route(definitions, vhost, content);
    return { draft, queues: names && definitions.queues.filter(({ name }) => names.includes(name)) };
  });
  const reached = routes.flatMap(({ queues }) => queues ?? []);
  // A queue that dead-letters by itself may be a delay on the way to a reader.
  const isUsed = (rules: QueueRules): boolean => read.has(rules.name) || (rules.deadExchange !== null && read.size > 0);
  const unread = reached.some(isUsed)
    ? routes.flatMap(({ draft, queues }) => (draft.exchange === '' ? queues! : []))
    : reached;
  return [
    ...routes.flatMap(({ draft: { exchange, key, replyTo, priority = 0 }, queues }) => [
      ...findingIf(queues === null, 'no-such-exchange', qualified(vhost, exchange), node),
      ...findingIf(queues?.length === 0 && (exchange === '' || reached.length === 0), 'unroutable', shown(key), node),
      ...findingIf(replyTo !== undefined && !read.has(qualified(vhost, replyTo)), 'unread', replyTo ?? '', node),
      ...(queues ?? []).flatMap((rules) => ofPriority(priority, rules, broker)),
    ]),
    ...unread.flatMap((rules) => findingIf(!isUsed(rules), 'unread', rules.name, node)),
  ];
}

export function findingsInPrograms(programs: readonly Program[], cluster: Cluster): readonly Finding[] {
  const { vhosts, queues } = cluster.definitions;
  const read = new Set(programs.flatMap((program) => queuesReadBy(program, cluster)));
  const isDeclaring = programs.some(({ requests }) => requests.some(({ kind }) => kind === 'declare'));
  return programs.flatMap((program) => {
    const { node, config } = program;
    const vhost = vhostOf(program, cluster);
    if (!vhosts.includes(vhost)) return findingIf(true, 'no-such-vhost', vhost, node);
    const missing = queuesReadBy(program, cluster).filter((queue) => !queues.some(({ name }) => name === queue));
    return [
      ...findingIf(config.vhost === '' && vhost !== DEFAULT_VHOST, 'vhost-guessed', vhost, node),
      ...ofSettings(program, cluster),
      ...missing.flatMap((queue) => findingIf(!isDeclaring, 'no-such-queue', queue, node)),
      ...(isDeclaring ? [] : ofMessages(program, cluster, read)),
    ];
  });
}
