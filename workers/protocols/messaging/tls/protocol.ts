import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import { crc32 } from '../../../wire/codecs/encodings/crc32.ts';
import type { ConnectionEnded, SocketCall } from '../../shared/layers/socket.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { sizeOf } from './bytes.ts';
import type { Alert, Config, Data, Finished, Message, Process, Session, State } from './state.ts';

/** A stand-in for the AES-GCM tag: it changes with every bit of the content. */
const tagOf = ({ message }: CarriedMessage): string => crc32(encodeUtf8(JSON.stringify(message)));

const isOf = (session: Session, peer: NodeId, connection: number): boolean =>
  session.peer === peer && session.connection === connection;

const sessionOf = ({ sessions }: State, peer: NodeId, connection: number): Session | undefined =>
  sessions.find((session) => isOf(session, peer, connection));

function tellTcp(self: Process, kind: 'open' | 'close' | 'abort', { peer, connection }: Session): void {
  const call: SocketCall = { kind, peer, connection };
  self.tell('tcp', call);
}

/** Replaces the session of this peer and connection, or removes it if no session is given. */
function withSession(state: State, peer: NodeId, connection: number, session: Session | null): State {
  const others = state.sessions.filter((other) => !isOf(other, peer, connection));
  return { ...state, sessions: session ? [...others, session] : others };
}

function encrypt(
  self: Process,
  state: State,
  { connection, role, peer }: Session,
  parcels: readonly CarriedMessage[],
): State {
  for (const parcel of parcels) {
    self.send(peer, { kind: 'Record', connection, by: role, parcel, tag: tagOf(parcel) }, undefined, parcel.background);
  }
  return { ...state, records: state.records + parcels.length };
}

/** Sends a program's message. The first one starts the handshake. */
function say(self: Process, state: State, parcel: CarriedMessage): State {
  const { to: peer, connection = 0 } = parcel;
  const session = sessionOf(state, peer, connection);
  if (session?.open) return encrypt(self, state, session, [parcel]);
  if (session && !session.ended) {
    return withSession(state, peer, connection, { ...session, waiting: [...session.waiting, parcel] });
  }
  // A reply needs the connection of its request. Only a program that does not track connections may reconnect.
  if (session && self.followers.includes(parcel.process)) {
    self.abandon(parcel);
    return state;
  }
  const begun: Session = { peer, connection, role: 'client', open: false, waiting: [parcel] };
  self.note('tls.hello', { node: self.id, peer });
  tellTcp(self, 'open', begun);
  self.send(peer, { kind: 'ClientHello', connection, by: 'client' });
  return withSession(state, peer, connection, begun);
}

function opened(self: Process, state: State, session: Session): State {
  return encrypt(
    self,
    withSession(state, session.peer, session.connection, { ...session, open: true, waiting: [] }),
    session,
    session.waiting,
  );
}

/** Ends a session: its waiting messages are dropped, and the programs above are notified. */
function end(self: Process, state: State, session: Session, notice: ConnectionEnded): State {
  const { peer, connection, role } = session;
  for (const parcel of session.waiting) self.abandon(parcel);
  for (const program of self.followers) self.tell(program, notice);
  const ended: Session = { ...session, open: false, ended: true, waiting: [] };
  return withSession(state, peer, connection, role === 'server' ? ended : null);
}

/** After a fatal error both sides close the connection at once (section 6.2). */
function fail(self: Process, state: State, session: Session, error: Alert['alert']): State {
  const { peer, connection } = session;
  const isCertificate = error !== 'bad_record_mac';
  // Records may still be on their way, and a socket that is closed with data unread resets its connection.
  tellTcp(self, isCertificate ? 'close' : 'abort', session);
  const notice: ConnectionEnded = { kind: 'ended', closed: false, peer, connection };
  return end(self, state, session, isCertificate ? { ...notice, certificateError: error } : notice);
}

function failWithAlert(self: Process, state: State, session: Session, alert: Alert['alert']): State {
  self.send(session.peer, { kind: 'Alert', connection: session.connection, by: session.role, alert });
  return fail(self, state, session, alert);
}

/** A session ends with its connection. */
function lose(self: Process, state: State, notice: ConnectionEnded): State {
  const session = sessionOf(state, notice.peer, notice.connection);
  return session && !session.ended ? end(self, state, session, notice) : state;
}

function greeted(self: Process, state: State, session: Session, requests = false): State {
  const { peer } = session;
  if (self.config.untrusted.includes(peer)) {
    const { alerts } = self.config;
    self.note('tls.untrusted', { node: self.id, peer, ...(!alerts && { form: 'silent' }) });
    return (alerts ? failWithAlert : fail)(self, state, session, 'unknown_ca');
  }
  self.note('tls.open', { node: self.id, peer });
  const { clientCertificate: certificate } = self.config;
  self.send(peer, {
    kind: 'Finished',
    connection: session.connection,
    by: 'client',
    ...(requests && certificate !== 'not-requested' && { certificate }),
  });
  return opened(self, state, session);
}

/**
 * The server checks the client's certificate, if it requested one (section 4.4.2.4). After a refusal, the client's
 * early records are not read.
 */
function identified(self: Process, state: State, session: Session, certificate: Finished['certificate']): State {
  const ends = { node: self.id, peer: session.peer };
  switch (certificate) {
    case 'missing':
      self.note('tls.no-certificate', ends);
      return failWithAlert(self, state, session, 'certificate_required');
    case 'untrusted':
      self.note('tls.untrusted', ends);
      return failWithAlert(self, state, session, 'unknown_ca');
    case 'trusted':
      self.note('tls.client', ends);
      return opened(self, state, session);
    case undefined:
      return opened(self, state, session);
  }
}

function decrypt(self: Process, state: State, session: Session, { parcel, tag }: Data): State {
  if (tagOf(parcel) === tag) {
    self.deliver(parcel);
    return state;
  }
  self.note('tls.bad-record', { node: self.id, peer: session.peer });
  return { ...failWithAlert(self, state, session, 'bad_record_mac'), refused: state.refused + 1 };
}

/**
 * TLS 1.3 (RFC 8446): two hellos and a certificate, then records that only both ends can read, and nobody can change
 * unnoticed.
 */
export const tls: Protocol<Config, State, Message, never, never> = {
  name: 'tls',
  behaviour: 2,
  header: TCP_HEADERS,
  size: sizeOf,
  connection: ({ connection }) => connection,
  followsConnections: true,
  carriedProtocols: ({ encrypts, encrypted }) => (encrypted ? encrypts : []),
  start: () => ({ sessions: [], records: 0, refused: 0 }),
  told(self, state, layer, data) {
    if (layer === 'config') return state;
    const asked = data as CarriedMessage | ConnectionEnded;
    return 'kind' in asked ? lose(self, state, asked) : say(self, state, asked);
  },
  receive(self, state, from, message) {
    const { connection } = message;
    if (message.kind === 'ClientHello') {
      self.note('tls.answer', { node: self.id, peer: from });
      self.send(from, {
        kind: 'ServerHello',
        connection,
        by: 'server',
        ...(self.config.clientCertificate !== 'not-requested' && { requests: true }),
      });
      return withSession(state, from, connection, { peer: from, connection, role: 'server', open: false, waiting: [] });
    }
    const session = sessionOf(state, from, connection);
    if (!session || session.ended) return state;
    switch (message.kind) {
      case 'ServerHello':
        return greeted(self, state, session, message.requests);
      case 'Finished':
        return identified(self, state, session, message.certificate);
      case 'Record':
        // Before the handshake is complete, a record can only belong to an earlier session.
        return session.open ? decrypt(self, state, session, message) : state;
      case 'Alert':
        self.note('tls.alert', { node: self.id, peer: from, alert: message.alert });
        return fail(self, state, session, message.alert);
    }
  },
};
