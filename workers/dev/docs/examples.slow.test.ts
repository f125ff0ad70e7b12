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
  // A run that is cut short meets no expectation.
  const { status, error } = await say(['run', file, ...(/^expect:/m.test(text) ? [] : ['--until', '300ms'])]);
  expect({ status, error }).toEqual({ status: 0, error: '' });
});

test.each([
  ['docs/metrics.md', 'run'],
  ['docs/systems.md', 'run'],
  ['docs/conditions.md', 'run'],
  ['docs/bottlenecks.md', 'run'],
  ['docs/expectations.md', 'run'],
  ['docs/following.md', 'run --follow slowest'],
  ['docs/answers.md', 'try'],
])('the first example of %s prints what follows it', async (page, command) => {
  const [scenario, printed] = ['yaml', 'text'].map(
    (language) => blocksOf(language).find(({ file }) => file === page)!.text,
  );
  const { out } = await say([...command.split(' '), temporaryFile('example.yaml', scenario!)]);
  for (const paragraph of printed!.split('\n\n')) expect(out).toContain(paragraph);
});

test('a retry leaves as many failures as docs/systems.md says', async () => {
  const { text } = scenarios.find(({ file }) => file === 'docs/systems.md')!;
  const { out } = await say(['run', temporaryFile('shop.yaml', text), '--set', 'lb.retries=1', '--json']);
  const page = readFileSync(path.join(root, 'docs/systems.md'), 'utf8');
  expect(page).toContain(`only ${JSON.parse(out).headline.failed} fail`);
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
