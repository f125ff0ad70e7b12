/** A case in Netsplit: the importer reads its configuration, and only the load and the faults are added. */
import type { NoteKey } from '../../../core/model/note.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { importHaproxy } from '../../../io/configs/haproxy.ts';
import { importNginx } from '../../../io/configs/nginx.ts';
import { expandImported } from '../../../io/configs/read.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import { registry } from '../../../protocols/registry.ts';
import { notesOf } from '../../../protocols/shared/folds/notes.ts';
import { happens } from '../../../protocols/shared/scenarios/builder.ts';
import type { Message } from '../../../protocols/balancing/balance/state.ts';
import { bareKernel } from '../run.ts';
import type { Simulated } from '../suite.ts';
import type { Answer, CaseRequest, Fault, Outcome, ProxyCase } from './cases.ts';

const load = {
  'users.rate': 0,
  'users.keys': 200,
  'users.writes': 0.25,
  'users.timeout': 0,
  'pool.workers': 1000,
  'pool.distribution': 'constant',
};

const nodeFor = ({ works }: ProxyCase, server: number): string => (works.length === 1 ? 'pool' : `pool-${server + 1}`);

function configure(given: ProxyCase, server: number, set: JsonObject): Intervention {
  return { kind: 'configure', node: nodeFor(given, server), process: 'service', set };
}

function interventionFor(given: ProxyCase, fault: Fault, at: number): Intervention {
  const { kind, server } = fault;
  const node = nodeFor(given, server);
  if (kind === 'kill' || kind === 'off') return { kind: 'crash', node, disk: kind === 'kill' ? 'kept' : 'synced' };
  if (kind === 'hang') return { kind: 'pause', node };
  if (kind === 'error') return configure(given, server, { errors: 1 });
  if (kind === 'slow') return configure(given, server, { work: given.slowWork * MILLISECOND });
  const ending = given.faults.slice(0, at).findLast((other) => other.server === server)!.kind;
  if (ending === 'hang') return { kind: 'resume', node };
  if (ending === 'kill' || ending === 'off') return { kind: 'restart', node };
  return configure(given, server, { errors: 0, work: given.works[server]! * MILLISECOND });
}

function scenarioFor({ program, config }: ProxyCase, latency = MILLISECOND / 10) {
  return applySettings(
    expandImported(program, (program === 'nginx' ? importNginx : importHaproxy)(config), program, registry),
    { set: { ...load, 'links.latency': latency } },
    registry,
  );
}

function eventsIn(given: ProxyCase, scenario = scenarioFor(given)): readonly TapeEvent[] {
  const ask = { kind: 'request', node: 'users', process: 'service', request: { kind: 'ask' } } as const;
  const script: (readonly [number, Intervention])[] = [
    ...given.works.map((work, server) => [1, configure(given, server, { work: work * MILLISECOND })] as const),
    ...given.faults.map((fault, at) => [fault.at, interventionFor(given, fault, at)] as const),
    ...given.requests.map(({ at }) => [at, ask] as const),
  ];
  const interventions = script
    .toSorted(([a], [b]) => a - b)
    .map(([time, what], order) => happens(String(order), time * MILLISECOND + order, what));
  const kernel = bareKernel(scenario, interventions);
  const events: TapeEvent[] = [];
  for (let event; (event = kernel.step(25 * SECOND));) events.push(event);
  if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  return events;
}

/** The requests as the balancer gets them, in their order. */
function arrivalsIn(events: readonly TapeEvent[]) {
  return events.flatMap(({ node, input }) => {
    const message = node === 'lb' && input.kind === 'receive' ? (input.message as Message) : null;
    return message?.kind === 'Request' ? [message] : [];
  });
}

/** Netsplit's clients draw the keys, and which requests write. The real client sends the same. */
export function requestsFor(draft: ProxyCase): readonly CaseRequest[] {
  return arrivalsIn(eventsIn(draft)).map(({ key, context }, at) => ({
    at: draft.requests[at]!.at,
    key,
    write: context!.write,
  }));
}

function outcomeIn(given: ProxyCase, events: readonly TapeEvent[]): Outcome {
  const noted = <Key extends NoteKey>(key: Key) =>
    events.flatMap((event) => notesOf(event, key).map((args) => ({ args, at: Math.round(event.time / MILLISECOND) })));
  const [picks, replies] = [noted('balance.pick'), noted('balance.reply')];
  const answers = arrivalsIn(events).map(({ request }): Answer => {
    const isAbout = ({ args }: { args: NoteArgs }): boolean => args['request'] === request;
    const tried = picks.filter(isAbout).map(({ args }) => args.server);
    const reply = replies.find(isAbout);
    if (!reply) return { status: 0, server: -1, at: 0, tried: [] };
    const status = Number(reply.args['status']);
    // The servers of a case answer 200 or 500, and the proxies never do.
    const server = status === 200 || status === 500 ? tried.at(-1)! : -1;
    return { status, server, at: reply.at, tried: given.program === 'nginx' ? tried : [] };
  });
  const changes = [true, false].flatMap((up) =>
    noted(up ? 'balance.up' : 'balance.down').map(({ args, at }) => ({ server: args.server, up, at })),
  );
  return { answers, changes: changes.toSorted((a, b) => a.at - b.at) };
}

export function simulateWithLatency(given: ProxyCase, latency?: Nanoseconds): Outcome {
  return outcomeIn(given, eventsIn(given, scenarioFor(given, latency)));
}

export function simulate(given: ProxyCase): Simulated<Outcome> {
  const scenario = scenarioFor(given);
  const warnings = warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code);
  return { result: outcomeIn(given, eventsIn(given, scenario)), warnings };
}
