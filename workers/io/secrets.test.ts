// A marked secret stands in every place of a file that can hold one. Configuration files: configs/read.test.ts.
import { describe, expect, test } from 'vitest';
import { say, temporaryFile } from '../cli/testing/terminal.ts';
import { catalog } from '../protocols/registry.ts';
import type { RunInfo } from '../service/contract.ts';
import { createSimulator } from '../service/simulator.ts';
import { readLink } from './recordings/share.ts';
import { readTrace } from './scenarios/trace.ts';
import { valueOf } from './testing/read.ts';
import { maskBody, maskStatement, maskUrls } from './text/secrets.ts';

const SECRET = 'CANARY';
const url = `https://${SECRET}:${SECRET}@${SECRET}@shop.example/cart;session=${SECRET}?token=${SECRET}&${SECRET}&${SECRET}==#id=${SECRET}`;
const named = (...names: string[]) => names.map((name) => ({ name, value: SECRET }));

const har = {
  log: {
    creator: { name: 'browser', comment: SECRET },
    pages: [{ title: url }],
    entries: [
      {
        startedDateTime: '2024-01-01T00:00:00Z',
        time: 30,
        comment: SECRET,
        _initiator: { url },
        request: {
          method: 'POST',
          url,
          headers: named('Authorization', 'Cookie', 'X-Own', 'Referer', ':path', 'Sec-WebSocket-Protocol'),
          cookies: named('session'),
          queryString: named('token'),
          postData: { text: `password=${SECRET}`, params: named('password') },
        },
        response: {
          status: 200,
          headers: named('Set-Cookie', 'Location'),
          cookies: named('session'),
          redirectURL: url,
          content: { text: JSON.stringify({ token: SECRET, list: [`"${SECRET}":`] }) },
        },
        _webSocketMessages: [
          { type: 'send', opcode: 1, data: JSON.stringify({ token: SECRET }) },
          { type: 'receive', opcode: 1, data: `AUTH ${SECRET}` },
          { type: 'receive', opcode: 2, data: SECRET },
        ],
      },
    ],
  },
};

const spans = [
  { name: `GET ${url}`, kind: 'CLIENT', tags: { 'http.url': url, 'http.request.header.cookie': SECRET } },
  {
    name: `SELECT 1 WHERE password = '${SECRET}'`,
    kind: 'CLIENT',
    tags: { 'peer.service': url, 'db.statement': SECRET },
  },
  { name: `GET /cart?token=${SECRET}`, kind: 'CLIENT', tags: { 'server.address': url, error: SECRET } },
  { name: 'send', kind: 'PRODUCER', tags: { 'messaging.destination.name': url, 'messaging.message.body': SECRET } },
].map((span, at) => ({ ...span, id: String(at + 1) }));
const listed = (tags: object) => Object.entries(tags).map(([key, value]) => ({ key, value }));

const files = {
  'shop.har': har,
  'zipkin.json': spans.map((span) => ({
    ...span,
    traceId: '1',
    timestamp: 1,
    duration: 1,
    localEndpoint: { serviceName: 'shop' },
    annotations: [{ value: SECRET }],
  })),
  'jaeger.json': {
    traceID: '1',
    spans: spans.map(({ id, name, kind, tags }) => ({
      traceID: '1',
      spanID: id,
      operationName: name,
      startTime: 1,
      duration: 1,
      process: { serviceName: 'shop', tags: listed({ key: SECRET }) },
      tags: listed({ ...tags, 'span.kind': kind }),
      logs: [{ fields: listed({ event: SECRET }) }],
    })),
  },
  'otlp.json': {
    resourceSpans: [
      {
        resource: { attributes: listed({ 'service.name': 'shop', 'process.command_line': SECRET }) },
        scopeSpans: [
          {
            spans: spans.map(({ id, name, kind, tags }) => ({
              traceId: '1',
              spanId: id,
              name,
              kind,
              startTimeUnixNano: '1',
              endTimeUnixNano: '2',
              attributes: listed(tags),
              events: [{ name: SECRET }],
              status: { message: SECRET },
            })),
          },
        ],
      },
    ],
  },
  'shiviz.log': `a {"a":1}\nGET ${url}\nb {"a":1,"b":1}\ngot ${url}\n`,
};

const traces = {
  'the combined format': `10.0.0.1 ${SECRET} ${SECRET} [01/Jan/2024:00:00:00 +0000] "GET ${url} HTTP/1.1" 200 1 "${url}" "${SECRET}"`,
  'a user name with a space': `10.0.0.1 - ${SECRET} ${SECRET} ${SECRET} [01/Jan/2024:00:00:00 +0000] "GET / HTTP/1.1" 200 1`,
  'JSON lines': JSON.stringify({ time: '2024-01-01T00:00:00Z', key: SECRET, request: { uri: url, headers: SECRET } }),
  'a table': `time,key\n0,"${url}"`,
};

/** A scenario holds the bytes of packets as hexadecimal digits. */
const holdsSecret = (text: string): boolean =>
  [SECRET, Buffer.from(SECRET).toString('hex')].some((form) => text.toLowerCase().includes(form.toLowerCase()));

const simulator = createSimulator(catalog);

async function leaksOf({ run }: RunInfo): Promise<{ readonly link: boolean; readonly file: boolean }> {
  const link = await readLink((await simulator.share(run, 0, -1))!, catalog);
  const file = valueOf(await simulator.save(await simulator.export(run, 0, -1)));
  await simulator.close(run);
  return { link: holdsSecret(JSON.stringify(link)), file: holdsSecret(new TextDecoder().decode(file)) };
}

describe('neither the link nor the saved file holds a secret', { timeout: 60_000 }, () => {
  test.each(Object.entries(files))('of %s', async (name, content) => {
    const bytes = new TextEncoder().encode(typeof content === 'string' ? content : JSON.stringify(content));
    expect(await leaksOf(valueOf(await simulator.openFile({ name, bytes })))).toEqual({ link: false, file: false });
  });

  test.each(Object.entries(traces))('of requests in %s', async (_name, text) => {
    const opened = valueOf(await simulator.open({ scenario: 'balance', set: { trace: readTrace(text) } }));
    expect(await leaksOf(opened)).toEqual({ link: false, file: false });
  });
});

test('--no-mask keeps what a HAR file holds', async () => {
  const file = temporaryFile('shop.har', JSON.stringify(har));
  expect(holdsSecret((await say(['show', file])).out)).toBe(false);
  expect((await say(['show', file, '--no-mask'])).out).toContain(Buffer.from(`Cookie: ${SECRET}`).toString('hex'));
});

test('masking keeps paths, names, structure, and the difference between keys', () => {
  expect(maskUrls('GET https://ann:pw@shop.example/cart?id=7&page=2')).toBe(
    'GET https://***@shop.example/cart?id=***&page=***',
  );
  expect(maskUrls('SELECT a FROM b WHERE c = ? AND d IN (?,?)')).toBe('SELECT a FROM b WHERE c = ? AND d IN (?,?)');
  expect(maskBody('{"pin": 1234, "to": ["ann"], "ok": true}')).toBe('{"pin": ****, "to": ["***"], "ok": true}');
  const keys = readTrace('time,key\n0,/a?id=1\n1,/a?id=2\n2,/a?id=1\n3,ann');
  expect(keys).toMatchObject([{ key: '/a?id=*** 1' }, { key: '/a?id=*** 2' }, { key: '/a?id=*** 1' }, { key: 'ann' }]);
});

test.each([
  'https://files.example/YWJj==?token=SECRET',
  'GET /search?q=two words&token=SECRET',
  'GET //ann:SECRET@shop.example/cart',
  'ann:SECRET@db2',
  "WHERE url='/a?b=c' AND password='SECRET'",
  "SET name='O\\'Brien', password='SECRET'",
  "WHERE password='SECRET",
  'SELECT * FROM "users" WHERE password = "SECRET"',
  'INSERT INTO users VALUES ("ann", "SECRET")',
  'ALTER ROLE ann PASSWORD $$SECRET$$',
  'UPDATE users SET password=SECRET',
  'AUTH ann SECRET',
  'check Bearer SECRET',
  'POST /reset/SECRET04abcdefabcdef12/confirm',
  'verify eyJhbGciOiJIUzI1NiIsInR5cCI6SECRET',
])('%s is masked', (name) => {
  expect(maskStatement(name)).not.toContain('SECRET');
});

test.each([
  ['charge 4111111111111111', 'charge ***'],
  ['charge 4111 1111 1111 1111', 'charge ***'],
  ['GET /cards/4111-1111-1111-1111/limit', 'GET /cards/{id}/limit'],
])('the long number in %s is masked', (name, masked) => {
  expect(maskStatement(name)).toBe(masked);
});

test.each([
  'SELECT "shop"."orders"',
  'SELECT a FROM b WHERE c = ? AND d = $1 AND e = :name',
  'GET /api/v2/orders/{id}',
  'oteldemo.ProductCatalogServiceV2/ListProducts',
  'auth middleware',
])('%s has no literal, and stays', (name) => {
  expect(maskStatement(name)).toBe(name);
});

test.each([[[]], [['--simulate', '--short']]])('show %j says that names of spans were masked', async (flags) => {
  const span = { traceId: '1', timestamp: 1000, duration: 900, localEndpoint: { serviceName: 'shop' } };
  const commands = [`auth ${SECRET}`, `SET session ${SECRET}`].map((name, at) => ({
    ...span,
    id: `c${at}`,
    parentId: 'a',
    kind: 'CLIENT',
    name,
    timestamp: 1100 + 200 * at,
    duration: 100,
    tags: { 'db.system': 'redis' },
  }));
  const trace = JSON.stringify([{ ...span, id: 'a', kind: 'SERVER', name: 'GET /cart' }, ...commands]);
  const { out, error } = await say(['show', temporaryFile('zipkin.json', trace), ...flags]);
  expect(holdsSecret(out + error)).toBe(false);
  expect(error).toContain('in the names of spans are masked (2)');
});
