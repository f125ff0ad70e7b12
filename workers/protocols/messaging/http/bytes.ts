/** HTTP messages as fields for `workers/wire`. The files' content does not matter, so it is zeros. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { unlimitedWindows } from '../../../wire/codecs/encodings/http2-windows.ts';
import { HOST } from './paths.ts';
import { bodyLength, phraseOf } from './post.ts';
import { DEFAULT_WINDOW } from './settings.ts';
import type { Control, Data, Message, Outcome, Request, Windows } from './state.ts';

/** Both sides begin an HTTP/2 connection with SETTINGS, the client after the preface (RFC 9113, section 3.4). */
const SETTINGS: JsonObject = { type: 4, flags: {}, streamid: 0 };
const PREFACE: JsonObject = { magic: 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n' };
const FIRST_STREAM = 1;
/** No header is indexed, so every message is as long as the first. */
const FORGOTTEN = 'Literal Header Field without Indexing - Indexed Name';
/** A chunked response has no length; its trailer reports the server's time (w3.org/TR/server-timing). */
const IN_CHUNKS = [
  ['Transfer-Encoding', 'chunked'],
  ['Trailer', 'Server-Timing'],
];

/**
 * The headers of a POST's response besides its length: the location, and the JSON content type (RFC 9457 for an error).
 */
function outcomeHeaders({ location }: Outcome): readonly (readonly [name: string, value: string])[] {
  return location === undefined
    ? [['Content-Type', 'application/problem+json']]
    : [
        ['Location', location],
        ['Content-Type', 'application/json'],
      ];
}

function firstHead(message: Request | Data): readonly JsonObject[] {
  if (message.kind === 'GET') {
    return [{ method: 'GET', uri: message.path, version: 'HTTP/1.1', headers: [['Host', HOST]] }];
  }
  if (message.kind === 'POST') {
    const { path, type, body } = message;
    return [
      {
        method: 'POST',
        uri: path,
        version: 'HTTP/1.1',
        headers: [
          ['Host', HOST],
          ['Content-Type', type],
          ['Content-Length', String(bodyLength(message))],
        ],
        body,
      },
    ];
  }
  const { chunk, of, outcome } = message;
  const status = outcome ? { code: outcome.status, phrase: phraseOf(outcome.status) } : { code: 200, phrase: 'OK' };
  return [
    {
      version: 'HTTP/1.1',
      ...status,
      headers: [...(outcome ? outcomeHeaders(outcome) : []), ...(chunk ? IN_CHUNKS : [['Content-Length', String(of)]])],
    },
  ];
}

/**
 * Stream windows are a setting. The connection's window starts at the default size, and can only grow (RFC 9113,
 * section 6.9.2).
 */
function windowFrames(windows?: Windows): readonly JsonObject[] {
  if (!windows) return unlimitedWindows;
  const { stream, connection } = windows;
  return [
    { ...SETTINGS, settings: { id: 4, initial_window_size: stream } },
    ...(connection > DEFAULT_WINDOW ? [windowUpdate(0, connection - DEFAULT_WINDOW)] : []),
  ];
}

function windowUpdate(stream: number, increment: number): JsonObject {
  return { type: 8, flags: {}, streamid: stream, window_size_increment: increment };
}

function secondHead(message: Request | Data): readonly JsonObject[] {
  const { kind, path, stream } = message;
  const isAsked = kind !== 'Data';
  const body =
    kind === 'POST'
      ? [
          { name: 'content-type', value: message.type },
          { name: 'content-length', value: String(bodyLength(message)) },
        ]
      : [];
  const outcome =
    kind === 'Data' && message.outcome
      ? outcomeHeaders(message.outcome).map(([name, value]) => ({ name: name.toLowerCase(), value }))
      : [];
  const header = isAsked
    ? [
        { name: ':method', value: kind },
        { name: ':scheme', value: 'http' },
        { name: ':authority', value: HOST, representation: FORGOTTEN, index: 1 },
        { name: ':path', value: path },
        ...body,
      ]
    : [
        { name: ':status', value: String(message.outcome?.status ?? 200) },
        ...outcome,
        { name: 'content-length', value: String(message.of) },
      ];
  const settings = isAsked ? windowFrames(message.windows) : [SETTINGS];
  const opening =
    stream !== FIRST_STREAM || (!isAsked && message.greeted) ? [] : isAsked ? [PREFACE, ...settings] : settings;
  const head = { type: 1, flags: { eh: true, end_stream: kind === 'GET' }, streamid: stream, header };
  return [
    ...opening,
    head,
    ...(kind === 'POST' ? [{ type: 0, flags: { end_stream: true }, streamid: stream, data: message.body }] : []),
  ];
}

function controlFrames(message: Control): readonly JsonObject[] {
  switch (message.kind) {
    case 'SETTINGS':
      return [...(message.by === 'server' ? [SETTINGS] : []), { ...SETTINGS, flags: { settings: true } }];
    case 'WINDOW_UPDATE':
      return [windowUpdate(message.stream, message.increment)];
    case 'GOAWAY':
      return [{ type: 7, flags: {}, streamid: 0, last_stream_id: message.last, error: 0 }];
  }
}

function isControl(message: Message): message is Control {
  return message.kind !== 'GET' && message.kind !== 'POST' && message.kind !== 'Data';
}

/** The bytes that precede the response's body; none if the response has already begun. */
export function headOf(message: Message): readonly JsonObject[] {
  if (isControl(message)) return controlFrames(message);
  if (message.kind === 'Data' && message.from > 0) return [];
  return message.version === '2' ? secondHead(message) : firstHead(message);
}

/** The framing before and after a chunk: its size in hexadecimal, and line ends (RFC 9112, section 7.1). */
export function aroundChunk({ from, to, chunk, worked }: Data): readonly [before: string, after: string] {
  if (!chunk) return ['', ''];
  return chunk === 'last'
    ? [`0\r\nServer-Timing: make;dur=${worked}\r\n`, '\r\n']
    : [`${(to - from).toString(16)}\r\n`, '\r\n'];
}

function framesOf(message: Message): readonly JsonObject[] {
  const head = headOf(message);
  if (message.kind !== 'Data') return head;
  const { from, to, of, stream, outcome, chunk } = message;
  const text = outcome?.text.slice(from, to);
  if (message.version === '2') {
    return [
      ...head,
      { type: 0, flags: { end_stream: to === of }, streamid: stream, data: text ?? { hex: '00'.repeat(to - from) } },
    ];
  }
  if (!chunk && text === undefined) return head;
  const body = aroundChunk(message).join(text ?? '\0'.repeat(to - from));
  return head.length > 0 ? head.map((fields) => ({ ...fields, body })) : [{ body }];
}

export const httpBytes: MessageBytes<Message> = {
  below: { tcp: 80 },
  format: 'http-1.1',
  formatOf: ({ version }) => (version === '2' ? 'http-2' : 'http-1.1'),
  filled: true,
  isAnswer: (message) =>
    message.kind === 'Data' || message.kind === 'GOAWAY' || (message.kind === 'SETTINGS' && message.by === 'server'),
  fields: framesOf,
};
