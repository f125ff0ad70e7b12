// A file that is damaged or beyond a limit is refused with its cause, or read with a warning that names the limit.
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { say, temporaryFile } from './testing/terminal.ts';

const routes = (content: string | Uint8Array, ...flags: string[]) =>
  say(['routes', temporaryFile('graph.txt', content), ...flags]);
const show = (content: string) => say(['show', temporaryFile('system', content), '--short']);
const refusal = (cause: string) => ({ status: 2, out: '', error: expect.stringContaining(cause) });
const repeated = (count: number, make: (at: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => make(at));

describe('gzip', () => {
  const members = ['A B 5\n', 'B C 1\nA C 8\n'].map((text) => gzipSync(text, { level: 0 }));
  const packed = Buffer.concat(members);

  test('with a changed byte is refused, or gives the same routes', async () => {
    const { out } = await routes(packed, '--cost', 'weight');
    expect(out).toMatch(/^A +C +6 /m);
    for (let at = 2; at < packed.length; at++) {
      const said = await routes(packed.with(at, packed[at]! ^ 2), '--cost', 'weight');
      expect(said, `byte ${at}`).toMatchObject(said.status === 0 ? { out } : refusal('cut off or damaged'));
    }
  });

  test('that ends within a member is refused', async () => {
    for (let length = members[0]!.length + 1; length < packed.length; length++) {
      expect(await routes(packed.subarray(0, length)), `${length} bytes`).toEqual(refusal('cut off or damaged'));
    }
  });

  test('of countless members is refused', async () => {
    const file = Buffer.concat(Array<Buffer>(6000).fill(gzipSync('')));
    expect(await routes(file)).toEqual(refusal('more than 5000 members'));
  });
});

test('costs whose sum would overflow are refused', async () => {
  expect(await routes('A B 1e308\nB C 1e308\nC D 1', '--cost', 'weight')).toEqual(refusal('cannot be added up'));
});

// The last row of each is broken: a reader that came so far would name it.
test.each([
  ['a dense matrix', [...repeated(299, (row) => repeated(300, (at) => (at === row ? '0' : '1')).join()), '1,1,1']],
  ['a long list', [...repeated(100_001, (at) => `a b ${at}`), 'a "b']],
])('%s is refused before it is read to its end', async (_name, lines) => {
  expect(await routes(lines.join('\n'))).toEqual(refusal('more than 20000 links'));
});

test.each([
  ['&list\napiVersion: v1\nkind: List\nitems: [*list]', 'Line 4, column 9'],
  ['parts: &all\n  api: { <<: *all }', 'Line 2, column 14'],
])('YAML that contains itself is refused with the place: %j', async (text, place) => {
  expect(await show(text)).toEqual(refusal(`${place}: This alias stands inside`));
});

describe('a warning names the limit', () => {
  const deployment = (name: string, replicas = 1): string =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec: { replicas: ${replicas} }\n`;
  const autoscaler = `apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec: { scaleTargetRef: { name: web }, maxReplicas: 500, targetCPUUtilizationPercentage: 150 }`;
  const upstreams = repeated(13, (at) => `upstream u${at} {\n server a:1;\n}`);

  test.each([
    ['“web: replicas” can be at most 200', [deployment('web', 300)]],
    ['“web: maxReplicas” can be at most 200', [deployment('web'), autoscaler]],
    ['“web: targetCPUUtilizationPercentage” can be at most 100', [deployment('web'), autoscaler]],
    ['“workloads” can be at most 60', repeated(300, (at) => deployment(`web${at}`))],
    ['“upstream” can be at most 12', [`http {\n${upstreams.join('\n')}\n}`]],
  ])('%s', async (warning, documents) => {
    const { out, error } = await show(documents.join('---\n'));
    expect(error).toContain(warning);
    expect((await show(out)).error).toContain(warning);
  });
});
