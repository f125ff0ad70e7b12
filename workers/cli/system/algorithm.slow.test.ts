// An algorithm's file runs as a module where the user names it, and in the sandbox where a scenario brings it.
import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ring } from '../../io/code/testing/ring.ts';
import { say, temporaryFile } from '../testing/terminal.ts';

let files = 0;

/** A source is trusted by its text, so each one gets a comment of its own. */
const ways = {
  'as a module': (source: string) => temporaryFile('ring.js', `${source}// ${files++}`),
  'in the sandbox': (source: string) => temporaryFile('ring.json', JSON.stringify({ code: `${source}// ${files++}` })),
};
const summaryOf = async (file: string, ...more: string[]) =>
  JSON.parse((await say(['run', file, '--json', ...more])).out);

test('both ways give the same digest, with timers, draws and settings', async () => {
  const timed = ring
    .replace(
      'start(self) {',
      "settings: { wait: '20ms' },\n  expire: (self, state) => (self.send(next(self), { kind: 'Elect', id: self.id }), state),\n  start(self) {",
    )
    .replace(
      'return { leader: null };',
      "self.setTimer('again', self.config.wait * (1 + self.random(5)));\n    return { leader: null };",
    );
  const [module, sandbox] = await Promise.all(
    Object.values(ways).map((fileOf) => summaryOf(fileOf(timed), '--set', 'wait=30ms', '--set', 'nodes=7')),
  );
  expect(module.events).toBeGreaterThan(40);
  expect(sandbox).toEqual(module);
});

test('TypeScript needs no compiler', async () => {
  const typed = ring.replace(
    'defineProtocol({',
    'defineProtocol<{ leader: string | null }, { kind: string; id: string }>({',
  );
  expect((await summaryOf(temporaryFile('ring.ts', typed))).digest).toBe(
    (await summaryOf(ways['as a module'](ring))).digest,
  );
});

test('an algorithm stands on TCP, which sends lost messages again, and on a routed network', async () => {
  const lossy = (more: string) =>
    ring.replace(
      '  start(self)',
      `${more} scenario: { links: { shape: 'line', loss: '15%' }, until: '200s' },\n  eventually: { elected: (states) => Object.values(states).every(({ leader }) => leader === 'n5') },\n  start(self)`,
    );
  expect((await summaryOf(ways['as a module'](lossy('')))).violations).toMatchObject([{ invariant: 'elected' }]);
  expect((await summaryOf(ways['as a module'](lossy("transport: 'tcp',")))).violations).toEqual([]);
});

describe.each(Object.entries(ways))('%s, a mistake gets one sentence with its line', (_way, fileOf) => {
  test.each([
    ['return { leader: id };', 'state.leader = id; return state;', /:14: this changes an old state/],
    ['{ leader: null }', '{ leader: null, seen: new Map() }', /:7: .*state\.seen: Map/],
    ['    return state;', '', /:11: receive returned nothing/],
    ['id === self.id', 'Math.random() > 2', /:16: Math\.random differs/],
    ['id === self.id', 'Date.now() < 2', /:16: Date\.now uses real time/],
    ['(id > self.id) self.send(next(self)', "(id > self.id) self.send('n9'", /:17: there is no node "n9"/],
    ['return state;', 'while (true) {}', /:18: this loop seems endless/],
    ['return state;', "self.setTimer('t', 100);", /:18: self\.setTimer\(t, 100\) needs/],
    ['return state;', 'return state +;', /:18: Unexpected token/],
    ['return state;', 'return stat;', /:18: ReferenceError/],
    ['invariants:', 'invariant:', /:20: .*no key “invariant”; expected: invariants/],
  ])('%s → %s', async (right, wrong, sentence) => {
    const { status, error } = await say(['run', fileOf(ring.replace(right, wrong))]);
    expect([status, error]).toEqual([2, expect.stringMatching(sentence)]);
  });

  test('and a variable outside the state a warning', async () => {
    const impure = ring
      .replace("kind: 'Elect',", "kind: 'Elect', count: count++,")
      .replace('const next', 'let count = 0;\nconst next');
    expect((await summaryOf(fileOf(impure))).warnings).toMatchObject([{ code: 'code-impure' }]);
  });
});

describe('code from a scenario file', () => {
  const failure = async (statement: string) =>
    (await say(['run', ways['in the sandbox'](ring.replace('return state;', `${statement}; return state;`))])).error;

  test('has no files, network or process, however it looks for them', async () => {
    const mark = `${temporaryFile('here', '')}.written`;
    expect(await failure(`require('node:fs').writeFileSync(${JSON.stringify(mark)}, '')`)).toContain(
      "only 'netsplit' can be imported",
    );
    expect(existsSync(mark)).toBe(false);
    const seen =
      "['process', 'fetch', 'WebAssembly', 'XMLHttpRequest', 'std', 'os'].filter((name) => name in self.random.constructor('return this')())";
    expect(await failure(`throw new Error('seen: [' + ${seen} + ']')`)).toContain('seen: []');
  });

  test('stays in the sandbox where the scenario names its file', async () => {
    const source = ring.replace('return state;', 'throw new Error(typeof process);');
    const named = temporaryFile('named.js', source);
    expect((await say(['run', temporaryFile('named.yaml', `code: ${JSON.stringify(named)}`)])).error).toContain(
      'named.js:18: Error: undefined',
    );
  });

  test.each([
    ['memory', 'const all = []; for (;;) all.push(new Array(1e6).fill(1))', 'too much memory'],
    ['the stack', 'const deeper = () => deeper(); deeper()', 'RangeError'],
    [
      'steps, also in a loop that hides from the probes',
      "eval('for (;;) try { for (;;); } catch {}')",
      'takes too long',
    ],
    ['messages', 'for (;;) self.send(from, 1)', 'more than 10000 messages'],
    ['the size of a state', "return 'x'.repeat(3e6)", 'too much memory'],
  ])('is limited in %s', async (_limit, statement, sentence) => {
    expect(await failure(statement)).toContain(sentence);
  });
});

describe('many events at one instant', () => {
  const run = (definition: string, nodes: number) => {
    const source = `export default { name: 'p', receive: (self, state) => state, ${definition}, scenario: { nodes: ${nodes} } };`;
    return say(['run', ways['as a module'](source), '--no-digest']);
  };
  const tick = "(self) => (self.setTimer('t', 0), {})";

  test('stop the run where a timer of zero sets itself again', async () => {
    expect(await run(`start: ${tick}, expire: ${tick}`, 2)).toMatchObject({
      status: 2,
      error: expect.stringContaining('20000 events at 0 ns, and time does not pass'),
    });
  });

  test('are no loop where they do not cause each other', async () => {
    const start = 'start(self) { for (let i = 0; i < 7000; i++) self.setTimer(`t${i}`, 0); return {}; }';
    expect(await run(`${start}, expire: (self, state) => state`, 3)).toMatchObject({ status: 0 });
  });
});

test.each(Object.entries(ways))(
  '%s, a bug switch that is not declared is off, with a warning',
  async (_way, fileOf) => {
    const file = fileOf(ring.replace('start(self) {', "start(self) {\n    if (self.bug('misspelt')) return null;"));
    const { status, out } = await say(['run', file, '--json']);
    expect([status, JSON.parse(out).warnings]).toEqual([
      0,
      [{ code: 'code-unknown-bug', text: expect.stringContaining('“misspelt”') }],
    ]);
  },
);

test('a run that an error has halted does not say that nothing is violated', async () => {
  const file = ways['as a module'](ring.replace('start(self) {', 'start(self) {\n    self.random(0);'));
  const { status, out } = await say(['run', file, '--verbose']);
  expect(status).toBe(2);
  expect(out).toMatch(/^Halted by an error at 0 s/);
  expect(out).toMatch(/^violations +unknown$/m);
  expect(await summaryOf(file)).toMatchObject({ halted: true });
});
