import { describe, expect, test } from 'vitest';
import { version } from '../../../../package.json';
import { say, temporaryFile } from '../../testing/terminal.ts';

describe.each([
  ['sweep', 'balance-two-choices --until 500ms --seeds 1..2'],
  ['hunt', 'routing-ring --seeds 1..2 --effort 0'],
  ['weak-spots', 'routing-two-ways --faults crash'],
])('%s --merge', (command, args) => {
  /** One shard, as it is written today and as 1.0.0 wrote it. */
  async function writeShard(shard: string) {
    const { out } = await say([command, ...args.split(' '), '--shard', shard, '--json']);
    const unversioned = JSON.stringify({ ...JSON.parse(out), versions: undefined });
    return { today: temporaryFile('today.json', out), old: temporaryFile('old.json', unversioned) };
  }
  const merge = async (...files: string[]) => say([command, '--json', '--merge', ...files]);

  test('warns only of shards of different versions, names their files, and keeps its status', async () => {
    const [a, b] = [await writeShard('1/2'), await writeShard('2/2')];
    const { status, error } = await merge(a.today, b.today);
    expect(error).not.toContain('versions');
    expect(await merge(a.old, b.old)).toMatchObject({ status, error });
    expect(await merge(a.old, b.today)).toMatchObject({
      status,
      error: expect.stringContaining(`${a.old} (1.0.0 or earlier); ${b.today} (${version}).`),
    });
  });

  test('warns again when a mixed result is merged further', async () => {
    const { out } = await merge((await writeShard('1/2')).today, (await writeShard('2/2')).old);
    expect((await merge(temporaryFile('mixed.json', out))).error).toContain('different versions');
  });

  test('names the versions also when it refuses the shards', async () => {
    const { today, old } = await writeShard('1/2');
    expect(await merge(today, old)).toMatchObject({ status: 2, error: expect.stringContaining('different versions') });
  });
});
