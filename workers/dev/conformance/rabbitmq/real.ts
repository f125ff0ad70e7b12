/** Plays a case on RabbitMQ. A step begins when the one before has had all its effects, so load changes no result. */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type ChannelModel, type ConfirmChannel } from 'amqplib';
import { SHORT_TTL, type Case, type Transcript } from './cases.ts';
import { Program } from './program.ts';
import type { Server } from './server.ts';
import { stepText } from './transcript.ts';

/** A quorum queue of the observer. All quorum queues share one write-ahead log, so its confirm comes after theirs. */
const BARRIER = 'barrier';
const POLL_MS = 4;
/** A classic queue writes an acknowledgement to disk within this time. */
const FLUSH_MS = 1500;

/** Counts the ready messages in the queues of one vhost. */
class Observer {
  readonly #connection: ChannelModel;
  #channel: ConfirmChannel | undefined;

  static async connect(url: string): Promise<Observer> {
    const observer = new Observer(await connect(url, { noDelay: true }));
    await (await observer.#open()).assertQueue(BARRIER, { arguments: { 'x-queue-type': 'quorum' } });
    return observer;
  }

  private constructor(connection: ChannelModel) {
    this.#connection = connection;
  }

  async #open(): Promise<ConfirmChannel> {
    this.#channel ??= (await this.#connection.createConfirmChannel()).on('error', () => (this.#channel = undefined));
    return this.#channel;
  }

  async passBarrier(): Promise<void> {
    const channel = await this.#open();
    await new Promise((resolve) => channel.sendToQueue(BARRIER, Buffer.alloc(0), {}, resolve));
  }

  /** @returns null where there is no such queue */
  async ready(queue: string): Promise<number | null> {
    return (await this.#open()).checkQueue(queue).then(
      ({ messageCount }) => messageCount,
      () => null,
    );
  }

  close(): Promise<void> {
    return this.#connection.close();
  }
}

type Observers = ReadonlyMap<string, Observer>;

/** Waits until nothing has changed in two rounds. @returns the ready messages of each queue */
async function settle({ queues, expires }: Case, programs: readonly Program[], observers: Observers) {
  const rounds: string[] = [];
  for (;;) {
    await Promise.all(programs.map((program) => program.roundTrip()));
    await sleep(expires ? SHORT_TTL : POLL_MS);
    await observers.get(queues[0]![1])!.passBarrier();
    const ready: (number | null)[] = [];
    for (const [queue, vhost] of queues) ready.push(await observers.get(vhost)!.ready(queue));
    rounds.unshift(JSON.stringify([ready, programs.map(({ inbox }) => inbox.length)]));
    if (rounds[0] === rounds[1] && rounds[0] === rounds[2]) return ready;
  }
}

export async function playOn(server: Server, given: Case): Promise<Transcript> {
  const vhosts = [...new Set(given.queues.map(([, vhost]) => vhost))];
  const permissions = vhosts.map((vhost) => ({ user: 'guest', vhost, configure: '.*', write: '.*', read: '.*' }));
  // The model's broker loads its definitions at every start, as with `load_definitions`.
  const load = () => server.ask('POST', 'definitions', { ...given.definitions, permissions });
  await load();
  const observe = async (): Promise<Observers> =>
    new Map(
      await Promise.all(vhosts.map(async (vhost) => [vhost, await Observer.connect(server.urlOf(vhost))] as const)),
    );
  const byName = new Map(given.programs.map(([name, vhost]) => [name, new Program(name, server.urlOf(vhost))]));
  const programs = [...byName.values()];
  const inboxes = [...byName].map(([name, { inbox }]) => [name, inbox] as const);
  let observers = await observe();
  const closeObservers = () => Promise.all([...observers.values()].map((observer) => observer.close()));

  await settle(given, programs, observers);
  const transcript: string[] = [];
  for (const [name, action] of given.steps) {
    if (action.kind === 'crash' || action.kind === 'stop') {
      await closeObservers();
      await sleep(FLUSH_MS);
      await server.restart(action.kind === 'crash' ? 'SIGKILL' : 'SIGTERM');
      await load();
      for (const [, inbox] of inboxes) inbox.take();
      observers = await observe();
    } else await byName.get(name)!.act(action);
    transcript.push(stepText(inboxes, await settle(given, programs, observers)));
  }
  for (const program of programs) program.abort();
  await closeObservers();
  for (const vhost of vhosts) await server.ask('DELETE', `vhosts/${encodeURIComponent(vhost)}`);
  return transcript;
}
