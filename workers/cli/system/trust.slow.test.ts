// Whose files run as a module, and which other files they make a command read.
import { existsSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { ring } from '../../io/code/testing/ring.ts';
import { catalog } from '../../protocols/registry.ts';
import { program } from '../command.ts';
import { ServedFile } from '../commands/serve/served-file.ts';
import { say, temporaryFile, temporaryFolder } from '../testing/terminal.ts';

/** Whether a harmless source file, which leaves a mark where it has the user's rights, gets them. */
async function hasRights(use: (file: string) => Promise<unknown>): Promise<boolean> {
  const file = path.join(temporaryFolder(), 'theirs.js');
  const mark = `${file}.ran`;
  writeFileSync(
    file,
    `if (globalThis.process?.pid > 1) require('node:fs').writeFileSync(${JSON.stringify(mark)}, '');`,
  );
  await use(file);
  return existsSync(mark);
}

const tiny = () => temporaryFile('tiny.yaml', 'run: gossip\nnodes: 2\nuntil: 1ms');
const pair = () =>
  temporaryFile('pair.json', '{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"source":"a","target":"b"}]}');
const node = () => temporaryFile('node.js', 'process.stdin.resume();');

/** Every command, with a value for each of its arguments, and options that keep it short. */
const commands: { readonly [name: string]: () => { readonly args: string[]; readonly options?: string[] } } = {
  list: () => ({ args: [] }),
  show: () => ({ args: [tiny()] }),
  run: () => ({ args: ['balance'], options: ['--events', '1'] }),
  try: () => ({ args: [tiny()] }),
  routes: () => ({ args: [pair()] }),
  sweep: () => ({ args: [tiny()], options: ['--seeds', '1', '--vary', 'links.loss=0%'] }),
  compare: () => ({ args: [tiny(), tiny()], options: ['--seeds', '1..2'] }),
  hunt: () => ({ args: [tiny()], options: ['--seeds', '1', '--faults', 'none'] }),
  'weak-spots': () => ({ args: [tiny()] }),
  availability: () => ({ args: [tiny()] }),
  report: () => ({ args: [tiny()], options: ['--out', path.join(temporaryFolder(), 'report.html')] }),
  explore: () => ({ args: ['paxos-count'], options: ['--states', '1'] }),
  replay: () => ({ args: ['recording.json'] }),
  grade: () => ({ args: ['who-leads', 'result.json'] }),
  check: () => ({ args: ['history.jsonl'] }),
  maelstrom: () => ({ args: ['test', 'argument'], options: ['-w', 'echo', '--time-limit', '1', '--bin', node()] }),
  decode: () => ({ args: ['mqtt-5', '00'] }),
  // It would wait for Ctrl+C, so its file has a test of its own.
  serve: () => ({ args: ['scenario.yaml'], options: ['--port', 'none'] }),
  bench: () => ({ args: ['none'] }),
};
const modules = [
  'show <scenario>',
  'run <scenario>',
  'sweep <scenario>',
  'compare <before>',
  'compare <after>',
  'hunt <scenario>',
  'explore <scenario>',
  'try <scenario>',
  'report <scenario>',
  'weak-spots <scenario>',
  'availability <scenario>',
];

const declared = program({ write() {}, fail() {} }, catalog).commands;

test('every command is listed here', () => {
  expect(declared.map((command) => command.name()).toSorted()).toEqual(Object.keys(commands).toSorted());
});

for (const command of declared) {
  const name = command.name();
  for (const [place, argument] of command.registeredArguments.entries()) {
    const isModule = modules.includes(`${name} <${argument.name()}>`);
    test(`${name} <${argument.name()}> ${isModule ? 'may be a module' : 'is never imported'}`, async () => {
      const { args, options = [] } = commands[name]!();
      expect(await hasRights((file) => say([name, ...args.toSpliced(place, 1, file), ...options]))).toBe(isModule);
    });
  }

  for (const { long = '', flags, description } of command.options) {
    if (!/<file/.test(flags) && !description.includes('@FILE')) continue;
    test(`${name} ${long} is never imported`, async () => {
      const { args, options = [] } = commands[name]!();
      const before = long === '--merge' ? [] : [...args, ...options];
      expect(await hasRights((file) => say([name, ...before, long, long === '--set' ? `trace=@${file}` : file]))).toBe(
        false,
      );
    });
  }
}

test('serve hands its source file to the page, and does not import it', async () => {
  const serve = async (file: string): Promise<void> => {
    const served = new ServedFile(file, catalog);
    expect(await served.latest.finally(() => served.close())).toHaveProperty('code');
  };
  expect(await hasRights(serve)).toBe(false);
});

describe('a source file that a scenario names', () => {
  const naming = (code: string): string => temporaryFile('scenario.yaml', `code: ${JSON.stringify(code)}`);

  test.each([['grade', 'who-leads'], ['replay'], ['routes']])('is not read by %s', async (...command) => {
    const { out, error } = await say([...command, naming(temporaryFile('private.js', 'PRIVATE is no code'))]);
    expect(out + error).toMatch(/The scenario names the file .*private\.js/);
  });

  test.each([['show'], ['hunt', '--seeds', '1'], ['explore', '--states', '1']])(
    'is named by %s where it lies outside the folder',
    async (command, ...options) => {
      const outside = temporaryFile('private.js', ring);
      expect((await say([command, naming(outside), ...options])).error).toContain(`takes in ${realpathSync(outside)}`);
    },
  );

  test.skipIf(process.platform === 'win32')(
    'is named behind a symbolic link, and not beside the scenario',
    async () => {
      const [linked, beside] = [naming('ring.js'), naming('ring.js')];
      symlinkSync(temporaryFile('private.js', ring), path.join(path.dirname(linked), 'ring.js'));
      writeFileSync(path.join(path.dirname(beside), 'ring.js'), ring);
      expect((await say(['show', linked])).error).toContain('private.js');
      expect((await say(['show', beside])).error).toBe('');
    },
  );
});
