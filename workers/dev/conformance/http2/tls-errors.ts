/** What becomes of a request and its connection when Node.js refuses a certificate or a record. */
import { execFileSync } from 'node:child_process';
import { connect as connectTcp, createServer as createTcpServer, type Socket } from 'node:net';
import { connect, createServer } from 'node:tls';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Config } from '../../../protocols/messaging/tls/state.ts';
import { at, notes, type Run } from '../../testing/run.ts';
import { runBare } from '../run.ts';
import { installDebianPackage } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { listen, LOOPBACK } from './loopback.ts';
import { pageLoadWith } from './page-load.ts';

type Exchange = {
  readonly isServerTrusted: boolean;
  readonly clientCertificate: Config['clientCertificate'];
  /** Whose first record with data is changed on its way. */
  readonly changed: 'C' | 'S' | null;
};
/** Of the first connection: the server read the request, the client read the answer, both sides closed. */
type Outcome = { readonly requested: boolean; readonly answered: boolean; readonly closed: boolean };

/** Longer than any flight of the handshake, so that the relay knows data by its length. */
const MESSAGE = Buffer.alloc(4000);
const CLOSED_WITHIN_MS = 3000;

/** A new key and its self-signed certificate, in one PEM text. */
function selfSigned(): string {
  const options = '-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=localhost';
  return execFileSync('openssl', ['req', ...options.split(' ')], { encoding: 'utf8', stdio: 'pipe' });
}

/** Passes bytes on, and notes the end. @returns when `from` has closed its side */
function relay(from: Socket, to: Socket, changes: boolean): Promise<void> {
  from.on('data', (chunk: Buffer) => {
    if (changes && chunk.length >= MESSAGE.length) chunk[chunk.length - 1]! ^= 1;
    to.write(chunk);
  });
  return new Promise<void>((resolve) => from.on('end', resolve).on('error', () => resolve())).then(() => void to.end());
}

async function runReal({ isServerTrusted, clientCertificate, changed }: Exchange): Promise<Outcome> {
  const [trusted, stranger] = [selfSigned(), selfSigned()];
  const ofServer = isServerTrusted ? trusted : stranger;
  const ofClient = { trusted, untrusted: stranger, missing: undefined, 'not-requested': undefined }[clientCertificate];
  const sockets: Socket[] = [];
  const outcome = { requested: false, answered: false, closed: false };
  const requestCert = clientCertificate !== 'not-requested';
  const server = createServer({ key: ofServer, cert: ofServer, ca: trusted, requestCert }, (socket) => {
    // After the handshake, Node.js reports an error and leaves the closing to the program.
    socket.on('error', () => socket.destroy());
    socket.once('data', () => {
      outcome.requested = true;
      socket.write(MESSAGE);
    });
  });
  const middle = createTcpServer({ allowHalfOpen: true });
  const [serverPort, port] = [await listen(server), await listen(middle)];
  await new Promise<void>((resolve) => {
    setTimeout(resolve, CLOSED_WITHIN_MS).unref();
    middle.on('connection', (near) => {
      const far = connectTcp({ host: LOOPBACK, port: serverPort, allowHalfOpen: true });
      sockets.push(near, far);
      void Promise.all([relay(near, far, changed === 'C'), relay(far, near, changed === 'S')]).then(() => {
        outcome.closed = true;
        resolve();
      });
    });
    const client = connect({
      host: LOOPBACK,
      port,
      servername: 'localhost',
      ca: trusted,
      key: ofClient,
      cert: ofClient,
    });
    client.on('secureConnect', () => client.write(MESSAGE)).on('error', () => client.destroy());
    client.on('data', () => {
      outcome.answered = true;
      resolve();
    });
  });
  const result = { ...outcome };
  for (const socket of sockets) socket.destroy();
  for (const each of [server, middle]) each.close();
  return result;
}

/** The segments that a node has sent, as text. */
function segmentsOf({ events }: Run, sender: string) {
  return events
    .filter(({ node, process }) => node === sender && process === 'tcp')
    .flatMap(({ time, effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'send' ? [{ time, packet: effect.packet, text: JSON.stringify(effect.message) }] : [],
      ),
    );
}

function changeOf({ time, packet, text }: ReturnType<typeof segmentsOf>[number]) {
  const message = JSON.parse(text.replace('"path":"/"', '"path":"/x"')) as Json;
  return at(time + MILLISECOND, { kind: 'change', packet, message });
}

function simulated({ isServerTrusted, clientCertificate, changed }: Exchange): Outcome {
  const tls = { untrusted: isServerTrusted ? [] : ['S'], clientCertificate };
  const scenario = pageLoadWith({ tls, http: { pageBytes: 1000 } });
  const plain = runBare(scenario, SECOND);
  const record = changed && segmentsOf(plain, changed).find(({ text }) => text.includes('"path":"/"'));
  const done = record ? runBare(scenario, SECOND, [changeOf(record)]) : plain;
  const reopened = notes(done, 'tls.open')[1]?.time ?? Infinity;
  const happened = (key: string): boolean => notes(done, key).some(({ time }) => time < reopened);
  const closed = ['C', 'S'].every((node) => segmentsOf(done, node).some(({ text }) => /FIN|RST/.test(text)));
  return { requested: happened('http.answer'), answered: happened('http.done'), closed };
}

export const tlsErrorsSuite: Suite<Exchange, Outcome> = {
  name: 'tls',
  compares:
    'whether request and response are read and both sides close, exactly: with untrusted or missing certificates and changed records',
  departures: {},
  parallel: 1,
  prepare() {
    installDebianPackage('openssl', '/usr/bin/openssl');
    return Promise.resolve(`Node.js ${process.versions.node} (tls)`);
  },
  generate: (random) => ({
    isServerTrusted: random(4) > 0,
    clientCertificate: (['not-requested', 'trusted', 'untrusted', 'missing'] as const)[random(4)]!,
    changed: (['C', 'S', null] as const)[random(3)]!,
  }),
  runReal,
  simulate: (exchange) => ({ result: simulated(exchange), warnings: [] }),
  differences: (_exchange, real, result) =>
    (['requested', 'answered', 'closed'] as const)
      .filter((fact) => real[fact] !== result[fact])
      .map((fact) => `${fact} is ${result[fact]} instead of ${real[fact]}`),
};
