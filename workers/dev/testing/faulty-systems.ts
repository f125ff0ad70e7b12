/** Generated systems with something dead, hung, cut off or overloaded, or with nothing wrong. */
import fc from 'fast-check';

const faults = [{ crash: 'api' }, { crash: 'db' }, { pause: 'api' }, { pause: 'db' }, { cut: 'cache-db' }];

const backlog = {
  bus: { is: 'rabbitmq' },
  billing: { is: 'service', consumes: 'bus', workers: 1, work: '30ms' },
};

/** In the short form. The database can do 40 requests a second. */
export const faultySystems = fc
  .record({
    load: fc.constantFrom({ rate: '4/s' }, { rate: '20/s' }, { rate: '60/s' }, { users: 4, think: '200ms' }),
    timeout: fc.constantFrom('500ms', '30s'),
    work: fc.constantFrom('5ms', '80ms'),
    count: fc.integer({ min: 1, max: 2 }),
    hasQueue: fc.boolean(),
    events: fc.array(fc.tuple(fc.constantFrom(...faults), fc.constantFrom('100ms', '1500ms', '2900ms')), {
      maxLength: 3,
    }),
  })
  .map(({ load, timeout, work, count, hasQueue, events }) => ({
    parts: {
      users: { is: 'clients', ...load, calls: 'api', timeout },
      api: { is: 'service', count, workers: 8, work, calls: 'cache', ...(hasQueue && { publishes: 'bus' }) },
      cache: { is: 'cache', ttl: '30s', calls: 'db' },
      db: { is: 'service', workers: 1, work: '25ms' },
      ...(hasQueue && backlog),
    },
    events: events.map(([fault, length], at) => ({ at: `${2 + 3 * at}s`, ...fault, for: length })),
    until: '10s',
  }));
