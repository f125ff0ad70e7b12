import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

// Chromium looks at every mark of a stage again, many times a second, where a rule asks what the stage holds anywhere
// in it: with 754 nodes that took two thirds of a frame. A class says the same.
test('no rule asks for what lies deep in a stage', () => {
  const styles = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  expect(styles.length).toBeGreaterThan(10);
  const asking = styles.flatMap(
    (file) => readFileSync(`src/${file}`, 'utf8').match(/\.(?:run)?stage[^\s{,]*:has\((?!\s*[>+~])[^)]*\)/g) ?? [],
  );
  expect(asking).toEqual([]);
});
