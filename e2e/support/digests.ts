// Digests from a simulator in Node, or from the built worker in any browser.
import { readdirSync } from 'node:fs';
import type { BranchEdit, OpenRequest, Simulator } from '../../workers/service/contract.ts';

/** The only scripts of the built page that are no part of its thread. */
export function workerScripts(): readonly string[] {
  return readdirSync('dist/assets').filter((name) => /^simulator\.worker.*\.js$/.test(name));
}

/** Of a scenario as it is, and of a branch of it where an edit is given. */
type Digests = readonly { readonly events: number; readonly digest: string }[];

export async function digestsFrom(
  simulator: Pick<Simulator, 'open' | 'branch' | 'digest' | 'index' | 'close'>,
  scenario: OpenRequest['scenario'],
  edit: BranchEdit | null,
): Promise<Digests> {
  const opened = await simulator.open({ scenario });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  const branches = [0];
  if (edit) {
    const branched = await simulator.branch(run, 0, edit);
    if (!branched.ok) throw new Error(branched.problem.key);
    branches.push(branched.value.branch);
  }
  const digests: Digests[number][] = [];
  for (const branch of branches) {
    const digest = await simulator.digest(run, branch);
    if (digest === null) throw new Error('The digest was called off');
    digests.push({ events: (await simulator.index(run, branch)).events, digest });
  }
  await simulator.close(run);
  return digests;
}

/** Runs in a document: starts the built worker, for `ask`. */
export function startWorker(script: string): void {
  Object.assign(globalThis, { worker: new Worker(`assets/${script}`, { type: 'module' }) });
}

type Call = readonly [method: string, values: readonly unknown[]];

/** Runs in that document: asks the worker in the words of Comlink. */
export function ask([method, values]: Call): Promise<unknown> {
  const worker: Worker = Reflect.get(globalThis, 'worker');
  return new Promise((resolve, reject) => {
    const id = crypto.randomUUID();
    worker.addEventListener('error', (event) => reject(new Error(event.message)));
    worker.addEventListener(
      'message',
      function answered({ data }: MessageEvent<{ id: string; type: string; value: unknown }>) {
        if (data.id !== id) return;
        worker.removeEventListener('message', answered);
        if (data.type === 'RAW') resolve(data.value);
        else reject(new Error(JSON.stringify(data)));
      },
    );
    worker.postMessage({
      id,
      type: 'APPLY',
      path: [method],
      argumentList: values.map((value) => ({ type: 'RAW', value })),
    });
  });
}

/** A simulator whose every method is a call of `send`. */
export function simulatorBehind(send: (call: Call) => Promise<unknown>): Simulator {
  return new Proxy({} as Simulator, {
    get: (_simulator, method) =>
      method === 'then' ? undefined : (...values: unknown[]) => send([String(method), values]),
  });
}
