// Generated systems that meet faults. Afterwards all is repaired, and the load ends.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareAddresses } from '../../../core/model/intervention.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { registry } from '../../../protocols/registry.ts';
import { stateOf } from '../../../protocols/shared/folds/access.ts';
import { service } from '../../../protocols/systems/service/protocol.ts';
import type { State } from '../../../protocols/systems/service/state.ts';
import { runOf } from '../../../protocols/systems/testing/system.ts';
import { tableValues } from '../../../core/util/table.ts';
import { expandShort } from './expand.ts';

const oneOf = (...choices: JsonObject[]) => fc.constantFrom(...choices);
const LOAD = [
  { at: '14s', rate: '6/s' },
  { at: '14s', rate: 0 },
];

const anyParts = fc
  .record({
    entry: fc.constantFrom('api', 'lb'),
    lb: oneOf({}, { requestsMax: 3, retries: 1 }, { like: 'haproxy', requestsMax: 2 }),
    count: oneOf({ startup: '5min' }, { target: '1%', period: '2s', startup: '3s', stabilisation: '0s' }),
    api: oneOf({}, { blocking: true }, { pool: 2, blocking: true }),
    calls: oneOf({}, { timeout: '300ms', retries: 1 }, { breaker: 2, breakerTime: '1s' }, { hedge: '20ms' }),
    via: fc.constantFrom('db', 'cache'),
    servers: fc.constantFrom(1, 2),
  })
  .map(({ entry, lb, count, api, calls, via, servers }) => ({
    users: { is: 'clients', rate: LOAD, timeout: '1s', writes: '30%', keys: 5, calls: entry },
    ...(entry === 'lb' && { lb: { is: 'balancer', calls: 'api', ...lb } }),
    api: { is: 'service', count: { max: 3, ...count }, deregisterAfter: '2s', calls: via, ...api, ...calls },
    ...(via === 'cache' && { cache: { is: 'cache', coalescing: true, ttl: '100ms', calls: 'db' } }),
    db: { is: 'database', count: servers, work: '100ms' },
  }));

type Fault = { readonly at: number; readonly lasts: number; readonly pick: number; readonly kind: string };

const anyFault = fc.record<Fault>({
  at: fc.integer({ min: 500, max: 8000 }),
  lasts: fc.integer({ min: 100, max: 5000 }),
  pick: fc.nat(99),
  kind: fc.constantFrom('crash', 'power', 'stop', 'pause', 'partition'),
});

function scenarioOf(parts: JsonObject, faults: readonly Fault[], loss: number) {
  const nodes = expandShort({ parts }, registry).scenario.topology.nodes.slice(1);
  const events = faults.flatMap(({ at, lasts, pick, kind }) => {
    const node = nodes[pick % nodes.length]!.id;
    const repair = kind === 'pause' ? { resume: node } : kind === 'partition' ? { heal: 'all' } : { restart: node };
    return [
      { at: `${at}ms`, ...(kind === 'power' ? { crash: node, disk: 'synced' } : { [kind]: node }) },
      { at: `${at + lasts}ms`, ...repair },
    ];
  });
  const { scenario } = expandShort({ parts, events, links: { loss }, until: '60s' }, registry);
  return { ...scenario, interventions: scenario.interventions.toSorted((a, b) => compareAddresses(a.at, b.at)) };
}

function countTaken(state: State): { readonly [what: string]: number } {
  if (state.role === 'balancer') return { places: state.underway.size + state.backlogged + state.retrying };
  return {
    workers: state.busy.size + state.waiting.size,
    calls: state.calls.size + state.calling.size + state.retrying,
    connections: tableValues(state.pools).filter(({ inUse, waiting }) => inUse + waiting.size > 0).length,
    trials: state.peers.filter(({ probe }) => probe !== 0).length,
    keys: state.cache.fetching.size,
  };
}

test('only instances that have started work, and whatever a request has taken is given back', () => {
  const anyRun = fc.tuple(anyParts, fc.array(anyFault, { minLength: 1, maxLength: 3 }), fc.constantFrom(0, 0.02));
  for (const run of fc.sample(fc.noBias(anyRun), { seed: 1, numRuns: 20 })) {
    const { kernel, violations } = runOf(scenarioOf(...run), [], 'all');
    const taken = kernel.worldView.nodes.flatMap((node) => {
      const state = stateOf(service, kernel.worldView, node);
      return Object.entries(state ? countTaken(state) : {}).flatMap(([what, count]) =>
        count ? `${what} at ${node}` : [],
      );
    });
    const wrong = [...violations.filter((name) => name.startsWith('service.')), ...taken];
    expect({ run, wrong }).toEqual({ run, wrong: [] });
  }
});

test('the check notices callers that take starting instances for ready', () => {
  const count = { max: 2, target: '1%', period: '2s', startup: '5min' };
  const parts = { users: { is: 'clients', rate: '20/s', calls: 'api' }, api: { is: 'service', count } };
  const { scenario } = expandShort({ parts, until: '4s' }, registry);
  const uninformed = (config: JsonObject) => ({ ...config, callers: [], ...('clients' in config && { standby: [] }) });
  const processes = scenario.processes.map((spec) => ({ ...spec, config: uninformed(spec.config) }));
  expect(runOf({ ...scenario, processes }, [], 'all').violations).toEqual(['service.only-started-work']);
});
