/** The sending side: it splits messages into frames, within the peer's flow-control window (RFC 9113, section 5.2). */
import { lengthOf } from './bytes.ts';
import { finish } from './ending.ts';
import { countOf, type Data, type Outgoing, type Process, type State } from './state.ts';

/** The largest frame (RFC 9113, section 4.2). */
const FRAME_MAX = 16_384;

/** A single request or summary has no content. */
function contentOf({ config }: Process, { role }: State): number {
  return countOf(config, role) === 1 ? 0 : config.contentBytes;
}

export function make(self: Process, state: State): State {
  const made = state.outgoing.made + 1;
  // Where both send streams, the server has a message for each that it has handled.
  const isAsked = self.config.streams === 'both' && state.role === 'server';
  if (made < countOf(self.config, state.role) && !isAsked) self.setTimer('make', self.config.makeInterval);
  return pump(self, { ...state, outgoing: { ...state.outgoing, made } });
}

/** Sends the waiting messages as DATA frames, as far as the flow-control window allows. */
function pump(self: Process, before: State): State {
  const { config } = self;
  const { role, peer } = before;
  const [count, content] = [countOf(config, role), contentOf(self, before)];
  let outgoing: Outgoing = before.outgoing;
  while (outgoing.sent < outgoing.made && (outgoing.window > 0 || self.bug('stream-window-ignored'))) {
    const number = outgoing.sent + 1;
    const of = lengthOf(number, content);
    const room = self.bug('stream-window-ignored') ? FRAME_MAX : Math.min(FRAME_MAX, outgoing.window);
    const to = Math.min(of, outgoing.offset + room);
    const isWhole = to === of;
    const data: Data = {
      kind: 'DATA',
      by: role,
      number,
      content,
      from: outgoing.offset,
      to,
      of,
      ...(role === 'server' && number === 1 && outgoing.offset === 0 && { first: true }),
      ...(role === 'client' && isWhole && number === count && { last: true }),
    };
    self.send(peer, data);
    outgoing = {
      ...outgoing,
      sent: isWhole ? number : outgoing.sent,
      offset: isWhole ? 0 : to,
      window: outgoing.window - (to - data.from),
      stopped: false,
    };
    if (isWhole) {
      self.note('grpc.send', { node: self.id, peer, number, bytes: of, window: Math.max(0, outgoing.window) });
    }
  }
  const isStopped = outgoing.sent < outgoing.made;
  if (isStopped && !outgoing.stopped) {
    self.note('grpc.blocked', {
      node: self.id,
      peer,
      number: outgoing.sent + 1,
      waiting: outgoing.made - outgoing.sent,
    });
  }
  return finish(self, { ...before, outgoing: { ...outgoing, stopped: isStopped } });
}

/** Handles a window update, or the peer's initial window. */
export function widen(self: Process, state: State, increment: number): State {
  const { outgoing, peer } = state;
  if (outgoing.stopped && outgoing.window + increment > 0) self.note('grpc.room', { node: self.id, peer, increment });
  return pump(self, { ...state, outgoing: { ...outgoing, window: outgoing.window + increment } });
}
