import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Marked } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../cli/testing/terminal.ts';
import { filesUnder, root } from '../testing/sources.ts';
import { blocksOf, writeReadersFiles } from './testing/examples.ts';

const scenarios = blocksOf('yaml').filter(({ text }) => /^(parts|run):/m.test(text));

test.each(scenarios)('a scenario in $file runs', async ({ text }) => {
  const file = temporaryFile('example.yaml', text);
  await writeReadersFiles(path.dirname(file));
  const { status, error } = await say(['run', file, '--until', '300ms']);
  expect({ status, error }).toEqual({ status: 0, error: '' });
});

test('the first example of docs/metrics.md prints what stands below it', async () => {
  const [scenario, printed] = ['yaml', 'text'].map(
    (language) => blocksOf(language).find(({ file }) => file === 'docs/metrics.md')!.text,
  );
  expect((await say(['run', temporaryFile('outage.yaml', scenario!)])).out).toContain(printed);
});

test('every link between documents leads to a file, and to a heading that the file has', () => {
  const rendered = (text: string): string => new Marked(gfmHeadingId()).parse(text, { async: false });
  const broken = filesUnder('.', /\.md$/).flatMap(({ path: file, text }) =>
    [...rendered(text).matchAll(/ (?:href|src)="(?!https?:|mailto:)([^"#]*)#?([^"]*)"/g)].flatMap(
      ([link, to, heading]) => {
        const target = readFileSync(path.join(root, to ? path.join(path.dirname(file), to) : file), 'utf8');
        return heading && !rendered(target).includes(` id="${decodeURI(heading)}"`) ? [`${file}:${link}`] : [];
      },
    ),
  );
  expect(broken).toEqual([]);
});
