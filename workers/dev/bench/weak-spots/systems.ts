/** Small systems in two zones, with the things that make a failure show late: caches, failovers and brokers. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Random } from '../../conformance/suite.ts';

export function generateSystem(random: Random): JsonObject {
  const anyOf = <const Item>(...items: readonly Item[]): Item => items[random(items.length)]!;
  const inZones = (count: number) => ({ count, region: ['a', 'b'] });
  const toDatabase = { call: 'db', timeout: anyOf('400ms', '800ms'), retries: anyOf(0, 1) };
  const read = anyOf<JsonObject>(toDatabase, { call: 'redis', timeout: anyOf('30ms', '100ms'), otherwise: toDatabase });
  const broker = anyOf<JsonObject | null>(
    null,
    { is: 'rabbitmq', brokers: anyOf(1, 3), default_queue_type: 'quorum', heartbeat: anyOf('10s', '30s') },
    { is: 'kafka', brokers: 2, partitions: 2 },
  );
  const write = [{ ...toDatabase, write: true }, ...(broker ? [{ publish: 'bus/orders' }] : [])];
  const api = {
    is: 'service',
    ...inZones(anyOf(2, 2, 3)),
    workers: anyOf(1, 4),
    endpoints: { read: [{ work: anyOf('5ms', '40ms', '110ms') }, read], write },
  };
  const database = { workers: anyOf(1, 4), work: anyOf('5ms', '40ms'), failover: anyOf('10s', '30s') };
  const calls = { 'lb/read': '70%', 'lb/write': '30%' };
  const parts = {
    users: { is: 'clients', rate: '10/s', keys: anyOf(5, 200), timeout: '2s', retries: anyOf(0, 1), calls },
    lb: { is: 'balancer', region: 'edge', like: anyOf('envoy', 'nginx', 'haproxy'), calls: 'api', timeout: '1s' },
    api,
    ...('otherwise' in read && { redis: { is: 'cache', ...inZones(2), ttl: anyOf('20s', '60s') } }),
    db: { is: 'database', ...inZones(2), ...database, readFrom: anyOf('primary', 'replicas') },
    ...(broker && {
      bus: { ...broker, region: ['a', 'b'] },
      worker: { is: 'service', ...inZones(2), consumes: 'bus/orders', work: anyOf('20ms', '200ms') },
    }),
  };
  const links = { within: { latency: '250us' }, between: { latency: anyOf('1ms', '1ms', '10ms') } };
  return { parts, links, until: '60s' };
}
