/** How much a server of Node.js sends to a client that announces windows and never raises them. */
import { createServer } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { DAY, SECOND } from '../../../core/model/time.ts';
import { LARGEST, DEFAULT_WINDOW } from '../../../protocols/messaging/http/settings.ts';
import { notes } from '../../testing/run.ts';
import { runBare } from '../run.ts';
import type { Random, Suite } from '../suite.ts';
import { listen, LOOPBACK } from './loopback.ts';
import { pageLoadWith } from './page-load.ts';

type Load = {
  readonly pageBytes: number;
  readonly fileBytes: readonly number[];
  readonly streamWindow: number;
  readonly connectionWindow: number;
};

const [DATA, HEADERS, SETTINGS, PING, WINDOW_UPDATE] = [0, 1, 4, 6, 8];
const [END_STREAM, ACK, END_HEADERS] = [1, 1, 4];
const FRAME_HEAD = 9;
/** The server has stopped when so many PINGs in a row come back without data between them. */
const QUIET_PINGS = 20;

const uint32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');

function frame(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  return Buffer.concat([uint32(payload.length * 256 + type), Buffer.of(flags), uint32(stream), payload]);
}

/** The path is the length of the answer. GET, http, an authority and the path, in HPACK (RFC 7541, appendix A). */
function request(stream: number, bytes: number): Buffer {
  const path = Buffer.from(`/${bytes}`);
  const fields = Buffer.concat([Buffer.of(0x82, 0x86, 0x01, 1, 0x53, 0x04, path.length), path]);
  return frame(HEADERS, END_STREAM | END_HEADERS, stream, fields);
}

function preface({ streamWindow, connectionWindow }: Load): Buffer {
  const [stream, connection] = streamWindow === 0 ? [LARGEST, LARGEST] : [streamWindow, connectionWindow];
  return Buffer.concat([
    Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
    frame(SETTINGS, 0, 0, Buffer.concat([Buffer.of(0, 4), uint32(stream)])),
    ...(connection > DEFAULT_WINDOW ? [frame(WINDOW_UPDATE, 0, 0, uint32(connection - DEFAULT_WINDOW))] : []),
  ]);
}

async function* framesFrom(socket: Socket) {
  let unread = Buffer.alloc(0);
  for await (const chunk of socket) {
    unread = Buffer.concat([unread, chunk as Buffer]);
    while (unread.length >= FRAME_HEAD && unread.length >= FRAME_HEAD + unread.readUIntBE(0, 3)) {
      const length = unread.readUIntBE(0, 3);
      yield { length, type: unread[3]!, flags: unread[4]!, stream: unread.readUInt32BE(5) };
      unread = unread.subarray(FRAME_HEAD + length);
    }
  }
}

/** Asks for the page, and for the files when the page is whole. @returns the bytes of DATA that came */
async function received(socket: Socket, load: Load): Promise<number> {
  const ping = frame(PING, 0, 0, Buffer.alloc(8));
  let [bytes, quiet] = [0, 0];
  socket.write(Buffer.concat([preface(load), request(1, load.pageBytes), ping]));
  for await (const { length, type, flags, stream } of framesFrom(socket)) {
    if (type === SETTINGS && flags !== ACK) socket.write(frame(SETTINGS, ACK, 0, Buffer.alloc(0)));
    if (type === PING && ++quiet === QUIET_PINGS) return bytes;
    if (type === PING) socket.write(ping);
    if (type !== DATA) continue;
    [bytes, quiet] = [bytes + length, 0];
    if (stream === 1 && bytes === load.pageBytes && length > 0) {
      socket.write(Buffer.concat(load.fileBytes.map((size, at) => request(3 + 2 * at, size))));
    }
  }
  throw new Error('The server closed the connection');
}

/** From 1 to 2^bits, with all orders of magnitude alike. */
const sizeOf = (random: Random, bits: number): number => 1 + random(2 ** (1 + random(bits)));

export const flowControlSuite: Suite<Load, number> = {
  name: 'http2',
  compares:
    'the bytes of DATA that a server sends to a client that never raises its windows, exactly: up to 7 responses of up to 1 MB, windows of up to 2 MB or unlimited',
  departures: {},
  parallel: 1,
  prepare: () => Promise.resolve(`Node.js ${process.versions.node} (http2)`),
  generate: (random) => ({
    pageBytes: sizeOf(random, 17),
    fileBytes: Array.from({ length: 1 + random(6) }, () => 1 + random(2 ** (12 + random(9)))),
    streamWindow: random(8) === 0 ? 0 : 1 + random(2 ** (8 + random(14))),
    connectionWindow: DEFAULT_WINDOW + (random(2) === 0 ? 0 : sizeOf(random, 21)),
  }),
  async runReal(load) {
    const server = createServer(({ url }, response) => response.end(Buffer.alloc(Number(url.slice(1)))));
    const socket = connect({ host: LOOPBACK, port: await listen(server), noDelay: true });
    try {
      return await received(socket, load);
    } finally {
      socket.destroy();
      server.close();
    }
  },
  simulate(load) {
    const http = { ...load, version: '2', readAfter: [DAY], pieceBytes: 16_384 };
    const done = runBare(pageLoadWith({ http }), 60 * SECOND);
    const progress = [...notes(done, 'http.read'), ...notes(done, 'http.done')];
    const read = new Map(progress.map(({ args }) => [args['path'], Number(args['read'] ?? args['of'])]));
    return { result: [...read.values()].reduce((sum, bytes) => sum + bytes, 0), warnings: [] };
  },
  differences: (_load, real, simulated) => (real === simulated ? [] : [`${simulated} bytes instead of ${real}`]),
};
