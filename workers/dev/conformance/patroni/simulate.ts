/** A case as a system of parts. */
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { registry } from '../../../protocols/registry.ts';
import { continueRun } from '../../testing/run.ts';
import { setupOf } from '../../testing/small.ts';
import type { Simulated } from '../suite.ts';
import { endOf, resultOf, servers, STANDBY_TIMEOUT, WRITE_INTERVAL, WRITE_TIMEOUT } from './cases.ts';
import type { PatroniCase, Confirmed, PatroniResult } from './cases.ts';

const STRUCK = 2100;

function eventsOf({ fault, lasts }: PatroniCase): JsonObject[] {
  const [primary, ...standbys] = servers;
  const at = `${STRUCK}ms`;
  const during = { at, for: `${lasts}ms` };
  switch (fault) {
    case 'kill':
      return [{ at, crash: primary }];
    case 'stop':
      return [{ at, stop: primary }];
    case 'freeze':
      return [{ ...during, pause: primary }];
    case 'cut from all':
      return [{ ...during, partition: [primary, 'near'] }];
    case 'cut from etcd':
      return [{ ...during, cut: [primary, 'db-monitor'] }];
    case 'cut from standbys':
      return standbys.map((standby) => ({ ...during, cut: [primary, standby] }));
  }
}

function documentOf(given: PatroniCase): JsonObject {
  const client = {
    is: 'clients',
    rate: `${1000 / WRITE_INTERVAL}/s`,
    arrivals: 'constant',
    writes: '100%',
    timeout: `${WRITE_TIMEOUT}ms`,
    calls: 'db',
  };
  const db = {
    is: 'database',
    count: servers.length,
    connections: 'unlimited',
    // The time that the lock has left.
    failover: `${given.ttl - given.phase}ms`,
    ...(given.isSynchronous && { replication: 'synchronous', fallback: `${STANDBY_TIMEOUT}ms` }),
  };
  return { parts: { near: client, far: client, db }, events: eventsOf(given), until: `${STRUCK + endOf(given)}ms` };
}

function confirmedIn({ input, effects, node, time }: TapeEvent): Confirmed[] {
  const isDone = effects.some((effect) => effect.kind === 'note' && effect.key === 'service.done');
  if (!isDone || node === null || input.kind !== 'receive') return [];
  return [{ client: node, server: input.from, at: time / MILLISECOND - STRUCK }];
}

export function simulate(given: PatroniCase): Simulated<PatroniResult> {
  const { scenario } = expandShort(documentOf(given), registry);
  const setup = { ...setupOf(scenario, registry), folds: 'invariants' } as const;
  const { kernel, events } = continueRun(new Kernel(setup), scenario.horizon);
  const { losses, violations } = kernel.world;
  const lost = [...losses, ...violations].filter(({ invariant }) => invariant === 'replication.kept').length;
  return { result: resultOf(given, events.flatMap(confirmedIn), lost), warnings: [] };
}
