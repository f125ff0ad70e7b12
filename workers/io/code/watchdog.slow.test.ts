// The clock is a made-up one: every reading finds it an hour later, as on the slowest machine.
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { say, temporaryFile } from '../../cli/testing/terminal.ts';
import { withTimeBudget } from './watchdog.ts';

// It never goes back between tests: the watchdog would add that time to the next budget.
let now = performance.now();

beforeEach(() => {
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 3_600_000));
  onTestFinished(() => clock.mockRestore());
});

const searching = (rounds: number): string =>
  `const text = 'a'.repeat(1e6); for (let i = 0; i < ${rounds}; i++) text.indexOf('b');`;
const ENDLESS = searching(9e5);

function scenarioWith(definition: string, top = ''): string {
  const code = `${top}\nexport default { name: 'p', start: () => ({}), receive: (self, state) => state, ${definition} };`;
  return temporaryFile('code.json', JSON.stringify({ nodes: 2, code }));
}

const stopped = { status: 2, out: '', error: expect.stringMatching(/^netsplit: .*stopped, because .* no result\.\n$/) };
/** A small budget ends a step by the same way, and saves its seconds. */
const sayBriefly = (...args: string[]) => withTimeBudget(200, () => say(args));

test('a step that spends its time in a built-in function is stopped', async () => {
  expect(await say(['run', scenarioWith(`start() { try { ${ENDLESS} } catch {} return {}; }`)])).toEqual({
    ...stopped,
    error: 'netsplit: code: stopped, because one step took more than 5 s; there is no result.\n',
  });
});

test('a step with a great deal of work is not stopped on a slow machine', async () => {
  expect(await say(['run', scenarioWith(`start() { ${searching(5)} return {}; }`)])).toMatchObject({ status: 0 });
});

test.each([
  ['the top level', '', ENDLESS],
  ['one call', `start: () => 'a'.repeat(1e7).indexOf('a'.repeat(1e6) + 'b')`, ''],
  ['copying', `start() { const bytes = new Uint8Array(1e7); for (let i = 0; i < 9e5; i++) bytes.slice(); }`, ''],
  ['an invariant, which is no violation,', `invariants: { slow() { ${ENDLESS} } }`, ''],
  ['a metric', `metrics: { slow() { ${ENDLESS} } }`, ''],
])('%s is stopped', async (_where, definition, top) => {
  expect(await sayBriefly('run', scenarioWith(definition, top))).toEqual(stopped);
});

test.each([['show'], ['hunt'], ['explore'], ['sweep', '--vary', 'nodes=2,3']])(
  '%s has no result',
  async (...command) => {
    expect(await sayBriefly(...command, scenarioWith(`start() { ${ENDLESS} }`))).toEqual(stopped);
  },
);

test('a node for Maelstrom is stopped', async () => {
  expect(await sayBriefly('maelstrom', 'test', '-w', 'echo', '--bin', temporaryFile('node.js', ENDLESS))).toEqual(
    stopped,
  );
});

test.each([
  ['while (true) {}', 'code:1: this loop seems endless'],
  ['Math.random();', 'code:1: Math.random differs'],
])('%s at the top level gets its sentence', async (top, sentence) => {
  expect((await say(['run', scenarioWith('', top)])).error).toContain(sentence);
});
