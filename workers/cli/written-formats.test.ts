// What the commands write is read by readers that share no code with the writers.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { marked } from 'marked';
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { say, temporaryFile, temporaryFolder } from './testing/terminal.ts';
import { readLayout } from './system/layout.ts';

const NAMES = ['x|y', 'say "a, b"', '<b>&amp;', '*_`[a]`_*', '~~$1$~~', '50% #1 {a}^\\', '北京', 'New\nYork', 'a\r\nb'];

async function printed(...args: string[]): Promise<string> {
  const { status, out, error } = await say(args);
  expect({ status, error }).toMatchObject({ status: 0 });
  return out;
}

/** @param args end in the option that takes the file */
async function saved(...args: string[]): Promise<string> {
  const file = path.join(temporaryFolder(), 'saved');
  await printed(...args, file);
  return readFileSync(file, 'utf8');
}

function readCsv(text: string): readonly (readonly string[])[] {
  const { data, errors } = Papa.parse(text, { delimiter: ',', newline: '\r\n', preview: 0 });
  expect(errors).toEqual([]);
  expect(data.at(-1)).toEqual(['']);
  const rows = data.slice(0, -1);
  expect(new Set(rows.map(({ length }) => length)).size).toBe(1);
  return rows;
}

const xml = new XMLParser({ htmlEntities: true, parseTagValue: false, isArray: (tag) => /^(t[rdh]|text)$/.test(tag) });

function readMarkdown(text: string): readonly (readonly string[])[] {
  const { thead, tbody } = xml.parse(marked.parse(text, { async: false }).replace(/<\/?code>/g, '')).table;
  return [thead.tr[0].th, ...tbody.tr.map(({ td }: { td: readonly string[] }) => td)];
}

test.each(['@payments', '#12', '@org/team', '`@a`@b#3', 'GH-7'])(
  '%s mentions nobody and links nothing in Markdown',
  (name) => {
    const { line, item, table } = readLayout({ format: 'markdown' });
    for (const text of [line(name), item(`${name} crashes`, 0), table([name], [[name]])]) {
      const html = marked.parse(text, { async: false });
      expect(html.replace(/<code>.*?<\/code>/g, '')).not.toMatch(/@|#|GH-/);
      expect(html.replace(/<.*?>/g, '')).toContain(name);
    }
  },
);

/** What LaTeX sets for a command. */
const LATEX: { readonly [command: string]: string } = {
  '\\textbackslash{}': '\\',
  '\\textasciitilde{}': '~',
  '\\textasciicircum{}': '^',
  '\\textbar{}': '|',
  '$\\infty$': '∞',
  "$'$": '′',
};

/** A sign that means something to LaTeX, or that its default font sets as another, reads as U+FFFD. */
function readLatex(text: string): readonly (readonly string[])[] {
  const readCell = (cell: string): string =>
    cell.replace(
      /\\([&%$#_{}])|\$([<>])\$|\\\w+\{\}|\$(?:'|\\infty)\$|[\\&%$#_{}~^|<>]/g,
      (all, escaped?: string, inMath?: string) => escaped ?? inMath ?? LATEX[all] ?? '\ufffd',
    );
  const lines = text.split('\n').filter((line) => !/^(\\hline|\\(begin|end)\{tabular\}.*|)$/.test(line));
  return lines.map((line) =>
    line
      .replace(/ \\\\$/, '')
      .split(' & ')
      .map(readCell),
  );
}

describe.each(NAMES)('the table of steps to a node called %j', (name) => {
  const graph = { nodes: [{ id: 'a' }, { id: name }], links: [{ source: 'a', target: name }] };
  const steps = (format: string) =>
    printed('routes', temporaryFile('graph.json', JSON.stringify(graph)), '--steps', '--format', format);
  const tableOf = (shown: string) => [
    ['step', 'N′', `D(${shown}), p(${shown})`],
    ['0', 'a', '1, a'],
    ['1', expect.stringContaining(shown), ''],
  ];
  const inOneLine = name.replace(/\r?\n/, ' ');

  test('is CSV', async () => expect(readCsv(await steps('csv'))).toEqual(tableOf(name)));
  test('is Markdown', async () => expect(readMarkdown(await steps('markdown'))).toEqual(tableOf(inOneLine)));
  test('is LaTeX', async () => expect(readLatex(await steps('latex'))).toEqual(tableOf(inOneLine)));
});

describe.each(['<b>&amp; "a, b"', "it's: %1 [北京]", 'a\u200eb'])(
  'a system with clients and an endpoint called %j',
  (name) => {
    const system = {
      title: name,
      parts: {
        [`users ${name}`]: { is: 'clients', rate: '100/s', calls: `api/${name}` },
        api: { is: 'service', endpoints: { [name]: [{ work: '1ms' }] } },
      },
      until: '100ms',
    };
    const file = () => temporaryFile('system.json', JSON.stringify(system));
    const rate = `users ${name}.rate`;
    const sweep = () => ['sweep', file(), '--vary', `${rate}=100,200`, '--seeds', '1..1'];

    test('is shown as YAML', async () => {
      expect(parseYaml(await printed('show', file(), '--short'))).toEqual(system);
    });

    test('has a tape with one JSON document a line', async () => {
      const lines = (await saved('run', file(), '--tape')).trimEnd().split('\n');
      const nodes = lines.map((line) => JSON.parse(line).node);
      expect(nodes).toContain(`users ${name}`);
    });

    test('has a time series in CSV', async () => {
      const [, first] = readCsv(await saved('run', file(), '--timeseries'));
      expect(Number(first?.[0])).toBeGreaterThanOrEqual(0);
    });

    test('has a sweep in CSV', async () => {
      const rows = readCsv(await saved(...sweep(), '--csv'));
      expect(rows.map(([value]) => value)).toEqual([rate, '100', '200']);
    });

    test('has a sweep in SVG', async () => {
      const drawing = await saved(...sweep(), '--svg');
      expect(XMLValidator.validate(drawing)).toBe(true);
      expect(xml.parse(drawing).svg.title).toContain(rate);
    });
  },
);
