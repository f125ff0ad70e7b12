/** Flow control of HTTP/2 (RFC 9113, section 5.2): how much may still be sent, of each answer and of all together. */
import { lookUp } from '../../../core/util/names.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Answer, BrowserState, Config, Control, Process, ServerState, Windows } from './state.ts';

/** The browser's flow-control windows; null if they are larger than all requested data. */
export function windowsOf({ version, streamWindow: stream, connectionWindow: connection }: Config): Windows | null {
  return version === '2' && stream > 0 ? { stream, connection } : null;
}

/**
 * The program has read bytes of a file. As in nghttp2, a window update follows once they exceed half of a window: first
 * for the connection, then for the stream, unless that has ended.
 */
export function giveBack(self: Process, state: BrowserState, at: number, bytes: number): BrowserState {
  const windows = windowsOf(self.config);
  const file = state.files[at];
  if (!windows || !file || bytes === 0) return state;
  const { path, server, connection, stream } = file;
  const tell = (to: NodeId, number: number, increment: number): void => {
    self.note('http.update', {
      node: self.id,
      server: to,
      path,
      increment,
      ...(number === 0 ? { form: 'connection' } : {}),
    });
    self.send(to, { kind: 'WINDOW_UPDATE', version: '2', connection, stream: number, increment });
  };
  const read = {
    connection: (lookUp(state.owed, server) ?? 0) + bytes,
    stream: file.doneAt === null ? file.owed + bytes : 0,
  };
  const isDue = { connection: 2 * read.connection > windows.connection, stream: 2 * read.stream > windows.stream };
  if (isDue.connection) tell(server, 0, read.connection);
  if (isDue.stream) tell(server, stream, read.stream);
  return {
    ...state,
    owed: { ...state.owed, [server]: isDue.connection ? 0 : read.connection },
    files: state.files.with(at, { ...file, owed: isDue.stream ? 0 : read.stream }),
  };
}

/** How many bytes of an answer may be sent: no more than either window has left (section 6.9.1). */
export function roomFor(self: Process, { window }: ServerState, answer: Answer): number {
  if (window === null || answer.window === null || self.bug('flow-control-ignored')) return Infinity;
  return Math.min(window, answer.window);
}

/** Handles WINDOW_UPDATE, for the connection (0) or for one of its streams. */
export function widen(
  state: ServerState,
  { stream, increment }: Extract<Control, { kind: 'WINDOW_UPDATE' }>,
): ServerState {
  if (stream === 0) return { ...state, window: (state.window ?? 0) + increment };
  return {
    ...state,
    answers: state.answers.map((answer) =>
      answer.request.stream === stream ? { ...answer, window: (answer.window ?? 0) + increment } : answer,
    ),
  };
}
