import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { filesUnder, root } from '../testing/sources.ts';

/**
 * A path in backticks. One with a placeholder such as FAMILY or `*` is a pattern, and `tides` is the example family.
 */
const PATH = /`((?:src|workers|e2e|docs|public)\/[\w./-]*)`/g;
const isExample = (named: string): boolean => /\/([A-Z]{4,}[./]|tides\/)/.test(named);

test('the documents name no file or folder that does not exist', () => {
  const named = filesUnder('.', /\.md$/).flatMap(({ path: file, text }) =>
    [...text.matchAll(PATH)].map((match) => ({ file, path: match[1]! })),
  );
  expect(named.length).toBeGreaterThan(50);
  expect(named.filter((each) => !isExample(each.path) && !existsSync(path.join(root, each.path)))).toEqual([]);
});

test('no document runs `netsplit` by npx, which fetches a stranger’s package where this one is not installed', () => {
  expect(filesUnder('.', /\.md$/).filter(({ text }) => text.includes('npx netsplit'))).toEqual([]);
});
