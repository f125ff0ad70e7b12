// A folder, or several files, as one system.
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { say, temporaryFolder } from '../testing/terminal.ts';

const SHOP = "services:\n  web: { image: shop, ports: ['80:80'], depends_on: [db] }\n  db: { image: postgres }\n";
const replicas = (count: string): string => `services:\n  web: { deploy: { replicas: '${count}' } }\n`;
const deployment = (name: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec: { template: { spec: { containers: [{ name: app, image: ${name} }] } } }\n`;

function folderOf(files: { readonly [name: string]: string }): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

const show = (folder: string, ...names: readonly string[]) =>
  say(['show', ...names.map((name) => path.join(folder, name)), '--short', '--json']);

async function documentOf(folder: string, ...names: readonly string[]) {
  return JSON.parse((await show(folder, ...names)).out);
}

test.each([['compose.yaml'], ['.'], ['db/store.yaml', 'compose.yaml']])(
  'an included file is read: %s',
  async (...names) => {
    const folder = folderOf({ 'compose.yaml': 'include: [db/store.yaml]', 'db/store.yaml': SHOP });
    expect(await documentOf(folder, ...names)).toMatchObject({
      parts: { web: { calls: 'db' } },
      imported: { leftOut: [] },
    });
  },
);

test('files are merged in the order in which they are given', async () => {
  const folder = folderOf({ 'base.yaml': SHOP, 'four.yaml': replicas('4'), 'two.yaml': replicas('2') });
  expect((await documentOf(folder, 'base.yaml', 'two.yaml', 'four.yaml')).parts.web.count).toBe(4);
});

test('a folder gives compose.yaml with its override and variables, and names the other files', async () => {
  const files = { 'compose.yaml': SHOP, 'compose.override.yaml': replicas('${N:-2}'), '.env': 'N=5' };
  const folder = folderOf({ ...files, 'compose.prod.yaml': replicas('9'), '.git/HEAD': '' });
  expect(await documentOf(folder, '.')).toMatchObject({
    parts: { web: { count: 5 } },
    imported: { skipped: ['compose.prod.yaml'] },
  });
});

test('manifests are read together, and a README among them is named', async () => {
  const folder = folderOf({ 'README.md': '# Shop', 'a.yaml': deployment('cart'), 'b.yaml': deployment('search') });
  const { out, error } = await show(folder, 'README.md', 'a.yaml', 'b.yaml');
  expect(Object.keys(JSON.parse(out).parts)).toEqual(expect.arrayContaining(['cart', 'search']));
  expect(error).toContain('skipped: README.md');
});

test.each(['../outside.yaml', 'link.yaml', 'compose.yaml'])('including %s reads nothing', async (name) => {
  const folder = folderOf({ 'outside.yaml': SHOP, 'project/compose.yaml': `include: [${name}]` });
  symlinkSync('../outside.yaml', path.join(folder, 'project/link.yaml'));
  expect((await show(folder, 'project/compose.yaml')).error).toContain(`includes ${name}`);
});

test.each([
  [
    {
      'base/web.yaml': deployment('web'),
      'prod/web.yaml': deployment('web'),
      'prod/kustomization.yaml': 'resources: [../base]',
    },
    'Render it first',
  ],
  [{ 'dev.yaml': SHOP, 'prod.yaml': SHOP }, 'dev.yaml, prod.yaml'],
  [{ 'compose.yaml': 'include: [store.yaml]', 'store.yaml': 'services: [' }, '"store.yaml" is no valid YAML'],
  [{ 'README.md': '# Shop' }, 'no Kubernetes manifests and no Compose file'],
])('the folder %j is refused with its cause', async (files, cause) => {
  expect((await show(folderOf(files), '.')).error).toContain(cause);
});

test.each([
  "include: ['https://ci:${TOKEN}@git.invalid/s.git']",
  `include: ['https://git.invalid/c.yaml?token=\${TOKEN}']\n${SHOP}`,
  "services: { web: { image: shop, depends_on: ['${TOKEN}'], environment: ['${TOKEN}=http://elsewhere.invalid'] } }",
])('a value of .env is not shown: %s', async (compose) => {
  const { out, error } = await show(folderOf({ 'compose.yaml': compose, '.env': 'TOKEN=se//cret' }), '.');
  expect(out + error).toContain('${TOKEN}');
  expect(out + error).not.toContain('cret');
});

test('the only service does not call a second cache beside the one that it names', async () => {
  const compose = `services:
  web: { image: shop, environment: { CACHE: 'redis://kv:6379' } }
  kv: { image: redis }
  other: { image: redis }`;
  expect((await documentOf(folderOf({ 'compose.yaml': compose }), '.')).parts.web.calls).toBe('kv');
});
