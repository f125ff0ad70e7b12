import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { CONTRACT_VERSION, type Simulator } from '../../../workers/service/contract.ts';
import { WorkerDied, connectToWorker } from './client.ts';
import { FakeWorker } from '../testing/fake-worker.ts';
import { drawsFrom, makeTape, chunkOf } from '../testing/tapes.ts';

const hello: Simulator['hello'] = () => Promise.resolve({ version: CONTRACT_VERSION });
const never = new Promise<never>(() => {});

describe('connect', () => {
  test('passes calls through after the handshake', async () => {
    const client = connectToWorker(
      () => new FakeWorker({ hello, digest: (run, branch) => Promise.resolve(`${run}/${branch}`) }),
    );
    await expect(client.simulator.digest('r', 3)).resolves.toBe('r/3');
    client.close();
  });

  test('asks nothing more about a run that is closed, so the worker lives on', async () => {
    const digest = vi.fn<Simulator['digest']>((run) =>
      run === 'closed' ? Promise.reject(new Error('There is no such run')) : Promise.resolve(run),
    );
    const client = connectToWorker(() => new FakeWorker({ hello, digest, close: () => Promise.resolve() }));
    await client.simulator.close('closed');
    void client.simulator.digest('closed', 0);
    await expect(client.simulator.digest('open', 0)).resolves.toBe('open');
    expect(digest).toHaveBeenCalledTimes(1);
    client.close();
  });

  test('puts a chunk together from the parts that come before it, in their order', async () => {
    const empty = { nodes: [], links: [], flights: [], events: [], panels: [] };
    const whole = chunkOf(makeTape(4, 3, drawsFrom(1)), 0, 3);
    const worker = new FakeWorker({
      hello,
      async chunk(_request, _slot, port) {
        port?.postMessage({ ...empty, nodes: whole.opening.nodes, events: whole.events.slice(0, 2) });
        port?.postMessage({ ...empty, events: whole.events.slice(2) });
        port?.postMessage(null);
        return { ...whole, opening: { ...whole.opening, nodes: [] }, events: [] };
      },
    });
    const client = connectToWorker(() => worker);
    const got = await client.simulator.chunk({ run: 'r', branch: 0, first: 0, length: 3, watch: null }, 'current');
    expect(got).toEqual(whole);
    client.close();
  });

  test('fails a call that was waiting when the worker died, and every one after it', async () => {
    const worker = new FakeWorker({ hello, digest: () => never });
    const client = connectToWorker(() => worker);
    const died = vi.fn<(reason: WorkerDied) => void>();
    client.onDeath(died);
    await client.simulator.hello(CONTRACT_VERSION);
    const waiting = client.simulator.digest('r', 0);
    worker.crash();
    await expect(waiting).rejects.toBeInstanceOf(WorkerDied);
    await expect(client.simulator.digest('r', 0)).rejects.toBeInstanceOf(WorkerDied);
    expect(died).toHaveBeenCalledTimes(1);
    expect(worker.terminated).toBe(true);
  });

  test('hears of a worker that ends without a word, but not of one that it closed', async () => {
    const wanted: (() => void)[] = [];
    vi.stubGlobal('navigator', { locks: { request: async (_lock: string, got: () => void) => wanted.push(got) } });
    onTestFinished(() => void vi.unstubAllGlobals());
    const workers = [new FakeWorker({ hello, digest: () => never }), new FakeWorker({ hello })];
    const [left, closed] = workers.map((worker) => connectToWorker(() => worker));
    const died = vi.fn<(reason: WorkerDied) => void>();
    closed?.onDeath(died);
    for (const worker of workers) worker.dispatchEvent(new MessageEvent('message', { data: { lock: 'a lock' } }));
    const waiting = left?.simulator.digest('r', 0);
    closed?.close();
    for (const got of wanted) got();
    await expect(waiting).rejects.toThrow('The worker ended');
    expect(died).not.toHaveBeenCalled();
  });

  test('does not ask a worker again that has thrown', async () => {
    const worker = new FakeWorker({ hello, digest: () => Promise.reject(new Error('broken')) });
    const client = connectToWorker(() => worker);
    await expect(client.simulator.digest('r', 0)).rejects.toThrow('broken');
    await expect(client.simulator.hello(CONTRACT_VERSION)).rejects.toBeInstanceOf(WorkerDied);
  });

  test('refuses a worker of another version', async () => {
    const client = connectToWorker(
      () => new FakeWorker({ hello: () => Promise.resolve({ version: CONTRACT_VERSION + 1 }) }),
    );
    await expect(client.simulator.digest('r', 0)).rejects.toThrow(/different versions/);
  });

  test('goes on with a new worker behind the same object', async () => {
    const workers = [
      new FakeWorker({ hello, digest: () => never }),
      new FakeWorker({ hello, digest: () => Promise.resolve('again') }),
    ];
    const started = workers.values();
    const client = connectToWorker(() => started.next().value ?? new FakeWorker({ hello }));
    await client.simulator.hello(CONTRACT_VERSION);
    workers[0]?.crash();
    await client.restart();
    await expect(client.simulator.digest('r', 0)).resolves.toBe('again');
    client.close();
  });
});
