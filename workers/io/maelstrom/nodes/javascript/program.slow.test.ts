import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { programOf } from '../program.ts';
import { drive, type Driven } from '../testing/drive.ts';
import { bundle } from './bundle.ts';

const run = async (code: string, lines: readonly string[] = [], seed = 1): Promise<Driven> =>
  drive(await programOf(code, 'node'), lines, seed);

/** Keeps a program alive. */
const LISTEN = "process.stdin.on('data', () => {});";

describe('a node reads its lines', () => {
  test.each([
    "#!/usr/bin/env node\nrequire('readline').createInterface({ input: process.stdin }).on('line', (l) => { sloppy = l; console.log(sloppy) })",
    "import * as readline from 'node:readline/promises'; for await (const l of readline.createInterface(process.stdin)) console.log(l)",
    "import { createInterface } from 'readline'; import { stdin } from 'node:process'; enum A { B }; createInterface({ input: stdin }).on('line', (l: string): void => console.log(l))",
    "process.stdin.on('data', (chunk) => process.stdout.write(Buffer.concat([chunk])))",
    "process.stdin.setEncoding('utf8'); for await (const text of process.stdin) require('fs').writeSync(1, text)",
    "process.stdin.on('readable', () => { for (let c; (c = process.stdin.read()); ) process.stdout.write(new TextDecoder().decode(c)) })",
    "import rl from 'readline/promises'; const r = rl.createInterface({ input: process.stdin }); for (;;) console.log(await r.question(''))",
    "import fs from 'fs'; import { on } from 'events'; await new Promise((r) => setTimeout(r, 50)); for await (const [c] of on(fs.createReadStream('/dev/stdin'), 'data')) console.log('%s', String(c).trim())",
  ])('%s', async (code) => {
    expect(await run(code, ['one', '二'])).toMatchObject({ lines: ['one', '二'], failure: undefined });
  });
});

test('timers run in virtual time, and in the order of Node', async () => {
  const { lines, times } = await run(`${LISTEN}
    const start = Date.now();
    const say = (what) => () => console.log(what);
    setTimeout(() => console.log(Date.now() - start, Math.round(performance.now())), 5000);
    clearTimeout(+setTimeout(say('never'), 10));
    let rounds = 0;
    const interval = setInterval(() => (console.log('round'), ++rounds === 2 && clearInterval(interval)), 100);
    require('timers/promises').setTimeout(150, 'slept').then(console.log);
    setImmediate(say('immediate'));
    Promise.resolve().then(say('promise'));
    process.nextTick(say('tick'));`);
  expect(lines).toEqual(['tick', 'promise', 'immediate', 'round', 'slept', 'round', '5000 5000']);
  expect(times).toEqual([0, 0, 0, 100, 150, 200, 5000]);
});

test('time passes for a node that polls with setImmediate', async () => {
  const code = `${LISTEN} const end = Date.now() + 20; (function poll() { Date.now() < end ? setImmediate(poll) : console.log('done') })()`;
  expect((await run(code)).times).toEqual([20]);
});

test('all randomness follows from the seed', async () => {
  const code = `${LISTEN} const c = require('node:crypto');
    for (const x of [crypto.randomUUID(), Math.random(), c.randomBytes(8).toString('hex'), c.randomInt(1e9), process.pid, process.hrtime.bigint()]) console.log(x)`;
  const [first, again, other] = [await run(code), await run(code), await run(code, [], 2)];
  expect(first.lines[0]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  expect(again).toEqual(first);
  expect(other.lines.filter((line) => first.lines.includes(line))).toEqual([]);
});

test.each([
  ["require('crypto').createHash('sha256').update('a').digest('hex')", createHash('sha256').update('a').digest('hex')],
  ['structuredClone({ a: new Map([[1, new Set([2])]]) })', '{ a: Map(1) { 1 => Set(1) { 2 } } }'],
  ["require('util').format('%d %j', '1', { a: 1 }, [2])", '1 {"a":1} [ 2 ]'],
  ["require('util').isDeepStrictEqual({ a: [1] }, { a: ['1'] })", 'false'],
  ["await require('util').promisify(setTimeout)(5, 'late')", 'late'],
  ["require('buffer').constants.MAX_STRING_LENGTH > 0", 'true'],
  ["new TextEncoder().encode('é').length", '2'],
  ["require('path').join('/a/b', '../c.js')", '/a/c.js'],
  [
    "await require('timers/promises').setTimeout(9, 0, { signal: AbortSignal.timeout(1) }).catch((e) => e.name)",
    'AbortError',
  ],
  // An object on stdout is no JSON under Node either.
  ["{ src: 'n1' }", "{ src: 'n1' }"],
])('%s', async (expression, printed) => {
  expect((await run(`${LISTEN} console.log(${expression})`)).lines).toEqual([printed]);
});

test('what is written into a file goes to the log', async () => {
  expect(await run(`${LISTEN} require('fs').appendFileSync('node.log', 'a\\n')`)).toMatchObject({
    lines: [],
    log: ['a'],
  });
});

test('a bundle has files that import each other, wait at their top level, and get arguments', async () => {
  const code = bundle([
    {
      name: 'main.ts',
      text: `import { late } from './late.js'; import data from './data.json'; ${LISTEN}
        console.log(late, data.a, process.argv[2], import.meta.url === 'file://' + process.argv[1])`,
      imports: { './late.js': 'late.js', './data.json': 'data.json' },
      args: ['fast'],
    },
    { name: 'late.js', text: 'export const late = await new Promise((r) => setTimeout(r, 7, "late"))' },
    { name: 'data.json', text: '{ "a": 1 }' },
  ]);
  expect(await run(code)).toMatchObject({ lines: ['late 1 fast true'], times: [7] });
});

describe('a failure is named', () => {
  test.each([
    ['\nnull.a', { kind: 'exception', place: 'node:2' }],
    ["\n\n(async () => { throw new Error('late') })()", { kind: 'exception', what: 'Error: late', place: 'node:3' }],
    ["require('assert').strictEqual(1, 2)", { kind: 'exception', what: 'AssertionError: 1 === 2' }],
    ['try { process.exit(3) } catch {}', { kind: 'exit', what: '3' }],
    ["try { require('child_process').spawn('a') } catch {}", { kind: 'missing', what: 'child_process.spawn' }],
    ["import * as fs from 'node:fs'; fs.readFileSync(0)", { kind: 'missing', what: 'fs.readFileSync' }],
    ["import { Transform } from 'stream'; new (class extends Transform {})()", { what: 'stream.Transform' }],
    ["require('left-pad')", { kind: 'missing', what: "require('left-pad')" }],
    ['Deno.stdin', { kind: 'missing', what: 'Deno' }],
    ['for (;;) try { for (;;); } catch {}', { kind: 'never-rests' }],
    ['for (;;) await 0', { kind: 'never-rests' }],
    ["for (;;) console.log('{}')", { kind: 'flood' }],
    ['const all = []; for (;;) try { all.push(new Uint8Array(1e7)) } catch {}', { kind: 'memory' }],
    ['(function deep() { deep() })()', { kind: 'exception' }],
  ])('%s', async (code, failure) => {
    expect((await run(LISTEN + code)).failure).toMatchObject(failure);
  });

  test('a program that waits for nothing has ended', async () => {
    expect((await run("console.error('bye')")).failure).toEqual({ kind: 'exit', what: '0' });
  });

  test('but not what the program handles', async () => {
    const code = `${LISTEN} process.on('unhandledRejection', console.error); Promise.reject('a');
      const later = Promise.reject('b'); await 0; later.catch(() => {})`;
    expect(await run(code)).toMatchObject({ log: [expect.stringMatching(/^a /)], failure: undefined });
  });

  test('a syntax error has its file and line, and its line in the bundle', async () => {
    const code = bundle([
      { name: 'a.js', text: '1' },
      { name: 'b.js', text: '\nlet = = 1' },
    ]);
    await expect(run(code)).rejects.toMatchObject({ key: 'code.syntax', args: { place: 'b.js:2', line: 4 } });
  });
});

test('the variables are those at the top level, without imports, functions and streams', async () => {
  const code = `'use strict'; const readline = require('readline');
    const seen = new Set(), byPeer = new Map([['n1', [1]]]), handlers = { read() {} }; let id;
    const lines = readline.createInterface({ input: process.stdin }).on('line', (line) => seen.add(line));`;
  const node = (await programOf(code, 'node')).create(1);
  node.step({ now: 0, line: 'a' });
  expect(node.variables()).toEqual({ seen: ['a'], byPeer: { n1: [1] }, id: null });
});
