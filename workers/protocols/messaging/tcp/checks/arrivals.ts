/** The bytes received in each direction of each connection, from the tape rather than from the connection's state. */
import { isNote } from '../../../../core/model/note.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import { escapedName } from '../../../../core/util/names.ts';
import { tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isEventOf } from '../../../shared/folds/access.ts';
import { sharedStep } from '../../../shared/folds/shared-step.ts';
import { initialOf } from '../initial.ts';
import { connectionKey } from '../connection-key.ts';
import { tcp } from '../protocol.ts';
import { joined } from '../receiving.ts';
import type { Range, Segment } from '../state.ts';

/** The events in which segments arrive or leave. */
export const onSegments = ['receive', 'timer', 'told', 'request'] as const;

/** A segment and the peer at the other end. */
export type Passing = { readonly peer: NodeId; readonly segment: Segment };

export function received(event: TapeEvent): Passing | null {
  if (!isEventOf(tcp, event) || event.input.kind !== 'receive') return null;
  return { peer: event.input.from, segment: event.input.message };
}

export function sent(event: TapeEvent): readonly Passing[] {
  const segments: Passing[] = [];
  if (!isEventOf(tcp, event)) return segments;
  for (const effect of event.effects) {
    if (effect.kind === 'send') segments.push({ peer: effect.to, segment: effect.message });
  }
  return segments;
}

/** A cache of the last name, since each check asks for the same one. */
let last: { node: NodeId | null; key: string; initial: number; name: string } = {
  node: null,
  key: '',
  initial: NaN,
  name: '',
};

/** The key of the connection end at which a segment arrived or left, including the peer's initial sequence number. */
export function endOf(node: NodeId | null, { peer, segment }: Passing, way: 'came' | 'left'): string {
  const { ports } = segment;
  const other = way === 'came' ? 0 : 1;
  const key = connectionKey(peer, ports[1 - other]!, ports[other]);
  const initial = initialOf(segment)[other];
  if (last.key !== key || last.node !== node || last.initial !== initial) {
    last = { node, key, initial, name: `${escapedName(node ?? '')} ${key} ${initial}` };
  }
  return last.name;
}

/** The received byte ranges, by connection end. */
export type Arrivals = Table<readonly Range[]>;

const OPENINGS = ['tcp.accept', 'tcp.open'] as const;

export const withArrival = sharedStep((arrivals: Arrivals, event): Arrivals => {
  const came = received(event);
  if (!came) return arrivals;
  const { seq, length, flags } = came.segment;
  const isSyn = flags.includes('SYN');
  // A SYN that arrives late begins no new connection, even where the first byte of data is still missing.
  const isFirst = isSyn && event.effects.some((effect) => isNote(effect, OPENINGS));
  const until = seq + length + (isSyn || flags.includes('FIN') ? 1 : 0);
  if (until === seq || flags.includes('RST')) return arrivals;
  const end = endOf(event.node, came, 'came');
  return tableSet(arrivals, end, joined(isFirst ? [] : (tableGet(arrivals, end) ?? []), [seq, until]));
});

/** The first byte that has not arrived. */
export function firstMissing(arrivals: Arrivals, end: string): number {
  const first = tableGet(arrivals, end)?.[0];
  return first?.[0] === 0 ? first[1] : 0;
}
