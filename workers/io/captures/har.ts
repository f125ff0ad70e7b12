/** What a browser or a proxy saves of its requests (HTTP Archive 1.2). */
import { InputError } from '../text/input-error.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { Config, Sighting } from '../../protocols/messaging/capture/state.ts';
import { hexOf } from '../../wire/kinds/hex.ts';
import { bytesOf } from '../../wire/kinds/utf8.ts';
import { PACKETS_MAX } from './file.ts';
import { MESSAGE_LINK } from './headers.ts';
import { idOf, linkOf, nodesOf } from './hosts.ts';
import { nameOfRequest } from './naming.ts';
import { scenarioOf } from './scenario.ts';

const listAt = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);
const at = (value: Json | undefined, name: string): Json | undefined => (isObject(value) ? value[name] : undefined);
const textAt = (value: Json | undefined, name: string): string => {
  const found = at(value, name);
  return typeof found === 'string' || typeof found === 'number' ? String(found) : '';
};
/** A number of milliseconds; −1 says that there is none. */
const timeAt = (value: Json | undefined, name: string): number | null => {
  const found = at(value, name);
  // Some programs write numbers as texts.
  const number = typeof found === 'string' && found.trim() !== '' ? Number(found) : found;
  return typeof number === 'number' && Number.isFinite(number) && number >= 0 ? number : null;
};

type Exchange = {
  readonly host: string;
  /** Who asked, where a run of Netsplit was saved: a browser does not say. */
  readonly client: string;
  readonly started: number;
  /** As in the settings of a capture (ms). */
  readonly phases: readonly number[];
  /** When the request was sent, and when the first byte of its answer came (ms since 1970). */
  readonly sent: number;
  readonly answered: number;
  /** The way there and back, where a connection was opened for it. */
  readonly roundTrip: number | null;
  readonly entry: Json;
};

export function isHar(document: Json): document is JsonObject {
  return isObject(document) && isObject(document['log']) && Array.isArray(document['log']['entries']);
}

function exchangeOf(entry: Json, number: number): Exchange {
  const started = Date.parse(textAt(entry, 'startedDateTime'));
  const url = textAt(at(entry, 'request'), 'url');
  if (Number.isNaN(started) || !URL.canParse(url)) throw new InputError('har.entry', { number });
  const timings = at(entry, 'timings');
  const [blocked = 0, dns = 0, connect = 0, send = 0, wait = 0, receive = 0, ssl = 0] = [
    'blocked',
    'dns',
    'connect',
    'send',
    'wait',
    'receive',
    'ssl',
  ].map((name) => timeAt(timings, name) ?? 0);
  const sent = started + blocked + dns + connect + send;
  // The time of TLS is part of that of connecting.
  const tls = Math.min(ssl, connect);
  const phases = [blocked, dns, connect - tls, tls, send + wait, receive];
  return {
    host: textAt(entry, '_to') || new URL(url).host,
    client: textAt(entry, '_from') || CLIENT,
    started,
    phases,
    sent,
    answered: sent + wait,
    roundTrip: connect > tls ? connect - tls : null,
    entry,
  };
}

/** The message as HTTP/1.1 writes it, whatever version carried it. */
function messageOf(message: Json | undefined, start: string, body: string): Uint8Array {
  const headers = listAt(at(message, 'headers')).flatMap((header) =>
    textAt(header, 'name').startsWith(':') ? [] : [`${textAt(header, 'name')}: ${textAt(header, 'value')}\r\n`],
  );
  return bytesOf(`${start}\r\n${headers.join('')}\r\n${body}`);
}

/** The tag that names the protocol of what follows, and the last one. */
const tags = hexOf(Uint8Array.of(0, 12, 0, 4, ...bytesOf('http'), 0, 0, 0, 0));

function packetsOf(
  { host, client, sent, answered, entry }: Exchange,
  first: number,
  latency: Nanoseconds,
): readonly Sighting[] {
  const [request, response] = [at(entry, 'request'), at(entry, 'response')];
  const { pathname, search } = new URL(textAt(request, 'url'));
  const [method, status] = [textAt(request, 'method'), textAt(response, 'status')];
  const asked = messageOf(request, `${method} ${pathname}${search} HTTP/1.1`, textAt(at(request, 'postData'), 'text'));
  const told = messageOf(
    response,
    `HTTP/1.1 ${status} ${textAt(response, 'statusText')}`,
    textAt(at(response, 'content'), 'text'),
  );
  const sizeOf = (message: Json | undefined, bytes: Uint8Array): number =>
    (timeAt(message, 'headersSize') ?? 0) + (timeAt(message, 'bodySize') ?? 0) || bytes.length;
  const when = (time: number): Nanoseconds => Math.max(0, Math.round((time - first) * MILLISECOND));
  const common = { protocol: 'http', link: MESSAGE_LINK };
  return [
    {
      ...common,
      time: when(sent),
      from: idOf(client),
      to: [idOf(host)],
      name: method,
      about: `${pathname}${search}`.slice(0, 120),
      length: sizeOf(request, asked),
      bytes: tags + hexOf(asked),
    },
    // A request without an answer has the status 0.
    ...(Number(status) > 0
      ? [
          {
            ...common,
            time: Math.max(when(sent), when(answered) - latency),
            from: idOf(host),
            to: [idOf(client)],
            name: status,
            about: textAt(response, 'statusText'),
            length: sizeOf(response, told),
            bytes: tags + hexOf(told),
          },
        ]
      : []),
  ];
}

function requestOf({ started, phases, entry }: Exchange, first: number): Config['requests'][number] {
  const { pathname, host } = new URL(textAt(at(entry, 'request'), 'url'));
  const status = Math.floor(timeAt(at(entry, 'response'), 'status') ?? 0);
  return {
    name: nameOfRequest(pathname, host),
    status,
    start: (started - first) * MILLISECOND,
    phases: phases.map((phase) => Math.round(phase * MILLISECOND)),
  };
}

const CLIENT = 'client';

/** @throws InputError that names the entry */
export function readHar(document: JsonObject, title: string): Scenario {
  const log = document['log'];
  // Browsers also list what needed no network: data: and blob: have no host.
  const exchanges = listAt(at(log, 'entries'))
    .map((entry, index) => exchangeOf(entry, index + 1))
    .filter(({ host }) => host !== '');
  if (exchanges.length === 0) throw new InputError('har.empty');
  if (2 * exchanges.length > PACKETS_MAX) throw new InputError('capture.too-many', { maximum: PACKETS_MAX });
  const first = exchanges.reduce((least, { started }) => Math.min(least, started), Infinity);
  const hosts = [...new Set(exchanges.map(({ host }) => host))];
  const clients = [...new Set(exchanges.map((exchange) => exchange.client))].filter((name) => name !== CLIENT);
  const pairs = new Map(
    exchanges.map((exchange) => [[exchange.client, exchange.host].toSorted().join(' '), exchange] as const),
  );
  const latencies = new Map(
    hosts.map((host) => {
      const ways = exchanges.flatMap(({ host: other, roundTrip }) =>
        other === host && roundTrip !== null ? [roundTrip] : [],
      );
      return [host, ways.length === 0 ? 0 : Math.round((Math.min(...ways) / 2) * MILLISECOND)] as const;
    }),
  );
  const browser = textAt(at(log, 'browser'), 'name') || textAt(at(log, 'creator'), 'name') || CLIENT;
  return scenarioOf({
    title,
    nodes: [
      ...(exchanges.some(({ client }) => client === CLIENT) ? [{ id: CLIENT, label: browser.slice(0, 40) }] : []),
      ...nodesOf([...new Set([...clients, ...hosts])], new Map()),
    ],
    links: [...pairs.values()].map(({ client, host }) => linkOf(idOf(client), host, latencies.get(host)!)),
    packets: exchanges
      .flatMap((exchange) => packetsOf(exchange, first, latencies.get(exchange.host)!))
      .toSorted((a, b) => a.time - b.time),
    requests: exchanges.map((exchange) => requestOf(exchange, first)).toSorted((a, b) => a.start - b.start),
    warnings: [],
  });
}
