import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

function sheets(): readonly string[] {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  return files.map((file) => readFileSync(`src/${file}`, 'utf8'));
}

// Chromium looks at every mark of a stage again, many times a second, where a rule asks what the stage holds anywhere
// in it: with 754 nodes that took two thirds of a frame. A class says the same.
test('no rule asks for what lies deep in a stage', () => {
  expect(sheets().length).toBeGreaterThan(10);
  const asking = sheets().flatMap((sheet) => sheet.match(/\.(?:run)?stage[^\s{,]*:has\((?!\s*[>+~])[^)]*\)/g) ?? []);
  expect(asking).toEqual([]);
});

/** Every selector of a sheet, preceded by those of the rules that it is nested in. */
function selectorsIn(sheet: string): string[] {
  const open: string[] = [];
  const selectors: string[] = [];
  for (const [, head = '', end] of sheet.replaceAll(/\/\*.*?\*\//gs, '').matchAll(/([^{};]*)([{};])/g)) {
    if (end === '}') open.pop();
    if (end !== '{') continue;
    selectors.push(...head.split(',\n').map((own) => [...open, own.trim()].join(' ')));
    open.push(head.trim());
  }
  return selectors;
}

// Chromium then styles the whole page anew after each element that is added anywhere: 12 ms instead of 0.1.
test('no rule with :has() ends in a pseudo-element, or in an element without a class or a tag', () => {
  const broad = /:has\(.*(::[\w-]+|[^,] (\*|:not\([^)]*\)|:is\([^(]*, :has\([^)]*\)\)))$/;
  const selectors = sheets().flatMap(selectorsIn);
  expect(selectors.filter((selector) => broad.test(selector))).toEqual([]);
});
