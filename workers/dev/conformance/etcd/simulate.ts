/** A case as a scenario file, with a client for each member. */
import type { TapeEvent } from '../../../core/model/event.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import type { State } from '../../../protocols/consensus/raft/state.ts';
import { registry } from '../../../protocols/registry.ts';
import { continueRun } from '../../testing/run.ts';
import { bareKernel } from '../run.ts';
import type { Simulated } from '../suite.ts';
import { ANSWERED_IN, ASKED_AFTER, range, type Case, type Outcome, type Result } from './cases.ts';

const SEEDS = 24;
/** In election timeouts, like all times here. */
const STRUCK = 1.5;
const REPAIRED = ASKED_AFTER + ANSWERED_IN + 0.2;
const ASKED_AGAIN = REPAIRED + 6;

const server = (member: number): string => `s${member + 1}`;
const client = (member: number): string => `c${member + 1}`;

function eventsOf({ timeout, faults, cuts }: Case, struck: number): JsonObject[] {
  const at = (timeouts: number): string => `${struck + timeouts * timeout}ms`;
  const ask = (timeouts: number, operation: JsonObject) => ({
    at: at(timeouts),
    request: { kind: 'operation', operation },
    on: 'c',
  });
  const reads = (timeouts: number, mode: string) => ({ at: at(timeouts), configure: 'kv', set: { reads: mode } });
  const askAll = (timeouts: number) => [
    reads(timeouts - 0.01, 'linearizable'),
    ask(timeouts, { op: 'put', key: 'w', value: 'x' }),
    ask(timeouts, { op: 'get', key: 'l' }),
    reads(timeouts + 0.1, 'serializable'),
    ask(timeouts + 0.11, { op: 'get', key: 's' }),
  ];
  const repaired = at(REPAIRED);
  return [
    { at: '10ms', request: 'campaign', on: server(0) },
    ...cuts.map(([from, to]) => ({ at: at(0), cut: [server(from), server(to)], from: server(from) })),
    ...faults.map(([kind, member]) => ({ at: at(0), [kind]: server(member) })),
    ...askAll(ASKED_AFTER),
    { at: repaired, heal: 'all' },
    ...faults.map(([kind, member]) => ({ at: repaired, [kind === 'pause' ? 'resume' : 'restart']: server(member) })),
    ...askAll(ASKED_AGAIN),
  ];
}

function scenarioOf(given: Case, seed: number, struck: number) {
  const { members, heartbeat, timeout, preVote } = given;
  const raft = { like: 'etcd', 'heartbeat-interval': heartbeat, 'election-timeout': timeout, preVote };
  const kv = { servers: 's', keys: [], sessions: false, timeout: `${ANSWERED_IN * timeout}ms`, attempts: 1 };
  const document = {
    nodes: { s: members, c: members },
    run: { raft, kv },
    events: eventsOf(given, struck),
    seed,
    until: '300s',
  };
  return expandShort(document, registry).scenario;
}

/** The key of a request says which kind it is. */
function servedIn(events: readonly TapeEvent[], member: number): string {
  const keys = events
    .filter(({ node }) => node === client(member))
    .flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.kind === 'note' && effect.key === 'client.ok' ? [effect.args['key']] : [])),
    );
  return ['w', 'l', 's'].filter((kind) => keys.includes(kind)).join('');
}

function runSeed(given: Case, seed: number): Outcome {
  const { members, timeout, heartbeat } = given;
  // Each seed's faults strike at another moment between two heartbeats.
  const struck = STRUCK * timeout + Math.floor((heartbeat * seed) / SEEDS);
  const kernel = bareKernel(scenarioOf(given, seed, struck));
  const runTo = (timeouts: number) => continueRun(kernel, (struck + timeouts * timeout) * MILLISECOND - 1).events;
  const termOf = (member: number): number => (kernel.worldView.disk(server(member), 'raft') as State).currentTerm;
  runTo(0);
  const term = termOf(0);
  const elected = runTo(ASKED_AFTER).find(({ effects }) =>
    effects.some((effect) => effect.kind === 'note' && effect.key === 'raft.leader'),
  );
  const terms = range(members).map((member) => termOf(member) - term);
  const during = runTo(REPAIRED);
  const after = runTo(ASKED_AGAIN + 1);
  return {
    serves: range(members).map((member) => servedIn(during, member)),
    terms,
    electedAfter: elected ? Math.round(elected.time / MILLISECOND) - struck : null,
    recovers: range(members).every((member) => servedIn(after, member) === 'wls'),
  };
}

export function simulate(given: Case): Simulated<Result> {
  const warnings = warningsOf(scenarioOf(given, 1, given.timeout), registry);
  return {
    result: range(SEEDS).map((seed) => runSeed(given, seed)),
    warnings: warnings.map((warning) => writtenWarning(warning).code),
  };
}
