// Code in QuickJS, which no built-in scenario has: the built worker computes the tape that the command line computes.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { nodes } from '../../workers/dev/testing/maelstrom-nodes.ts';
import { ask, digestsFrom, simulatorBehind, startWorker, workerScripts } from '../support/digests.ts';
import { expect, test } from './test.ts';

/** The depth is the same only where QuickJS's own limit comes before the end of the worker's stack. */
const algorithm = `import { defineProtocol } from 'netsplit';

function depth(below = 0) {
  try {
    return depth(below + 1);
  } catch {
    return below;
  }
}

export default defineProtocol({
  name: 'depths',
  start(self) {
    self.send('n1', { kind: 'Depth', depth: depth(), drawn: self.random(1000) });
    return {};
  },
  receive: (self, state) => state,
});
`;

const documents = {
  'an algorithm that fills its stack': { code: algorithm, run: 'depths' },
  'a node for Maelstrom': {
    code: nodes.retry,
    run: { maelstrom: { workload: 'broadcast', nodeCount: 3, timeLimit: '2s', nemesis: ['partition'] } },
  },
};

/** Runs in the document: greets the worker, in the words of Comlink, as a page whose reader has agreed to the code. */
function agreeToCode(): void {
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener('message', ({ data }) => port1.postMessage({ id: data.id, type: 'RAW', value: true }));
  port1.start();
  const argumentList = [
    { type: 'RAW', value: 1 },
    { type: 'HANDLER', name: 'proxy', value: port2 },
  ];
  const worker: Worker = Reflect.get(globalThis, 'worker');
  worker.postMessage({ id: 'hello', type: 'APPLY', path: ['hello'], argumentList }, [port2]);
}

for (const [name, document] of Object.entries(documents)) {
  test(`sandbox: ${name} has the same digest as in Node`, async ({ tab, site }, info) => {
    const [text, file] = [JSON.stringify(document), info.outputPath('scenario.json')];
    writeFileSync(file, text);
    const out = execFileSync(process.execPath, ['build/netsplit.js', 'run', file, '--json'], { encoding: 'utf8' });
    const { events, digest } = JSON.parse(out);

    await tab.goto(`${site}icon.svg`);
    await tab.evaluate(startWorker, workerScripts()[0]!);
    await tab.evaluate(agreeToCode);
    const simulator = simulatorBehind(async (call) => tab.evaluate(ask, call));
    const read = await simulator.readShort(text);
    if (!read.ok) throw new Error(JSON.stringify(read.problem));
    expect(await digestsFrom(simulator, read.value, null)).toEqual([{ events, digest }]);
  });
}
