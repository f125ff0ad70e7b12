/** The receiving side: it reads and handles messages one at a time, and sends window updates for the bytes read. */
import { millisecondsOf } from '../../../core/model/time.ts';
import { lengthOf } from './bytes.ts';
import { cancel, finish } from './ending.ts';
import { make } from './outgoing.ts';
import { countOf, type Data, type Process, type State } from './state.ts';

/** Counts bytes as read. As in nghttp2, a window update follows once they exceed half of the window. */
function read(self: Process, state: State, bytes: number): State {
  const { role, peer, phase, incoming } = state;
  const owed = incoming.owed + bytes;
  const isDue = phase === 'open' && !incoming.ended && 2 * owed > self.config.window;
  if (isDue) {
    self.note('grpc.update', { node: self.id, peer, increment: owed });
    self.send(peer, { kind: 'WINDOW_UPDATE', by: role, increment: owed });
  }
  return { ...state, incoming: { ...incoming, unread: incoming.unread - bytes, owed: isDue ? 0 : owed } };
}

export function take(self: Process, state: State, { number, from, to, of, last }: Data): State {
  const { peer, incoming } = state;
  const { got, handled } = incoming;
  const isWhole = to === of;
  const isIdle = got === handled;
  self.note('grpc.got', {
    node: self.id,
    peer,
    number,
    bytes: to - from,
    waiting: got - handled + (isWhole ? 1 : 0),
    ...(!isWhole && { form: 'part' }),
  });
  if (isWhole && isIdle) self.setTimer('handle', self.config.handling);
  const after: State = {
    ...state,
    incoming: {
      ...incoming,
      got: isWhole ? number : got,
      unread: incoming.unread + to - from,
      ended: incoming.ended || last === true,
    },
  };
  return isIdle ? read(self, after, after.incoming.unread) : after;
}

/** Finishes a message, and reads the next one as far as it has arrived. */
export function handle(self: Process, state: State): State {
  const { config } = self;
  const {
    role,
    peer,
    incoming: { got, unread, ...incoming },
  } = state;
  const handled = incoming.handled + 1;
  self.note('grpc.handled', {
    node: self.id,
    peer,
    number: handled,
    took: millisecondsOf(config.handling),
    waiting: got - handled,
  });
  if (got > handled) self.setTimer('handle', config.handling);
  const content = countOf(config, role === 'client' ? 'server' : 'client') === 1 ? 0 : config.contentBytes;
  const after = read(
    self,
    { ...state, incoming: { ...incoming, got, unread, handled } },
    got > handled ? Math.min(unread, lengthOf(handled + 1, content)) : unread,
  );
  if (role === 'server') return answer(self, after);
  return after.phase === 'open' && handled === config.cancelAfter
    ? cancel(self, after, 'CANCELLED')
    : finish(self, after);
}

/** A server answers each message of a bidirectional stream, and a client stream once, after its last message. */
function answer(self: Process, state: State): State {
  const { handled, got, ended } = state.incoming;
  return self.config.streams !== 'client' || (ended && handled === got) ? make(self, state) : state;
}
