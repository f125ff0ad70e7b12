/**
 * Lines: what a program takes for its connection to another node. A line has the other node's name, and a number where
 * it is not the only one. Below it is a connection, until that is no more.
 */
import type { CarriedMessage } from '../../../core/model/packet.ts';
import { tableForEach, tableGet, tableKeys, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process } from './outlet.ts';
import type { News, Room } from './socket.ts';
import type { State } from './state.ts';

type Tidings = Pick<News, 'kind' | 'closed'> | Pick<Room, 'kind' | 'left'>;

const endsInNumber = / \d+$/;

export function lineOf(peer: NodeId, { connection = 0 }: Pick<CarriedMessage, 'connection'> = {}): string {
  // The first line to `web 1` is not the second one to `web`.
  return connection === 0 && !endsInNumber.test(peer) ? peer : `${peer} ${connection}`;
}

function tell(self: Process, { programs }: State, line: string, peer: NodeId, tidings: Tidings): void {
  const isOnly = line === lineOf(peer);
  const whole: News | Room = { ...tidings, peer, connection: isOnly ? 0 : Number(line.slice(peer.length + 1)) };
  // Who holds its connections itself gives each a number.
  for (const program of [...(isOnly ? [] : programs), ...self.followers]) self.tell(program, whole);
}

/** Programs that want to know learn something of a connection. */
export function tellNews(self: Process, state: State, key: string, peer: NodeId, tidings: Tidings): void {
  tableForEach(state.speaking, (spoken, line) => {
    if (spoken === key) tell(self, state, line, peer, tidings);
  });
}

function without(lines: Table<string>, key: string): Table<string> {
  return tableKeys(lines).reduce(
    (left, line) => (tableGet(left, line) === key ? tableRemove(left, line) : left),
    lines,
  );
}

/** A connection is no more, or nothing more will be heard over it: its lines are free for another one. */
export function hangUp(self: Process, state: State, key: string, peer: NodeId, closed: boolean): State {
  tellNews(self, state, key, peer, { kind: 'ended', closed });
  return { ...state, speaking: without(state.speaking, key), hearing: without(state.hearing, key) };
}

/**
 * A message came over a connection. If those before it on the same line came over another one, the other side has lost
 * that, perhaps in a crash: what was still to be said over it is meant for nobody, and whoever has asked anew is
 * answered where it asked.
 */
export function hear(self: Process, state: State, peer: NodeId, line: string, key: string): State {
  const before = tableGet(state.hearing, line);
  if (before === key) return state;
  const after: State = { ...state, hearing: tableSet(state.hearing, line, key) };
  const spoken = tableGet(state.speaking, line);
  if (before !== undefined && spoken === before) tell(self, state, line, peer, { kind: 'ended', closed: false });
  const isAnswered = spoken === undefined || spoken === before;
  return isAnswered ? { ...after, speaking: tableSet(after.speaking, line, key) } : after;
}
