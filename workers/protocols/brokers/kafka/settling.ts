/** How long a run must go on with only background work before no timeout can change its result. */
import { DAY, MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { LATE } from './broker/transactions.ts';
import { RECONNECT_MAX } from './clients/client.ts';
import { topicSetting } from './topics.ts';
import type { Config } from './state.ts';

/** The time until the cleaner has finished. Ages of a day or more, such as the defaults, are not waited for. */
function cleaningOf(config: Config, topic: string): number {
  const soon = (age: number): boolean => age >= 0 && age * MILLISECOND < DAY;
  const policies = topicSetting(config, topic, 'cleanup.policy');
  const age = topicSetting(config, topic, 'retention.ms');
  const tombstones = topicSetting(config, topic, 'delete.retention.ms');
  const deletes = policies.includes('delete') && (soon(age) || topicSetting(config, topic, 'retention.bytes') >= 0);
  return Math.max(
    deletes ? config['log.retention.check.interval.ms'] + (soon(age) ? age : 0) : 0,
    policies.includes('compact') ? 2 * config['log.cleaner.backoff.ms'] + (soon(tombstones) ? tombstones : 0) : 0,
  );
}

export function settlingOf(config: Config): Nanoseconds {
  const session =
    config['group.protocol'] === 'classic'
      ? config['session.timeout.ms'] + 2 * config['heartbeat.interval.ms']
      : config['group.consumer.session.timeout.ms'] + 3 * config['group.consumer.heartbeat.interval.ms'];
  const longest = Math.max(
    session,
    config['broker.session.timeout.ms'] + 2 * config['broker.heartbeat.interval.ms'],
    config['request.timeout.ms'],
    Math.ceil(1.5 * config['replica.lag.time.max.ms']),
    config['auto.commit.interval.ms'] + config['fetch.max.wait.ms'],
    config['transactional.id'] === '' ? 0 : config['transaction.timeout.ms'] + LATE / MILLISECOND,
    ...[config.topic, ...config.topics.map(({ name }) => name)].map((topic) => cleaningOf(config, topic)),
  );
  // After a timeout a client still has to find the new leader or coordinator.
  return longest * MILLISECOND + 2 * RECONNECT_MAX;
}
