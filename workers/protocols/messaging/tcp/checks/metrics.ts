/** Metrics summed over all connections. */
import { isNote } from '../../../../core/model/note.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Fold } from '../../../../core/model/invariant.ts';
import type { ConnectionCounts as Counts } from '../../../../core/model/packet.ts';
import { connectionMetrics } from '../../../shared/layers/connection-metrics.ts';
import { isEventOf } from '../../../shared/folds/access.ts';
import { tcp } from '../protocol.ts';
import { onSegments } from './arrivals.ts';
import type { Segment } from '../state.ts';

const nothing: Counts = { segments: 0, timeouts: 0, halvings: 0, read: 0, firstAt: null, lastAt: null };

function count({ segments, timeouts, halvings, read, firstAt, lastAt }: Counts, event: TapeEvent<Segment>): Counts {
  const after = { segments, timeouts, halvings, read, firstAt, lastAt };
  for (const effect of event.effects) {
    if (effect.kind === 'send' && effect.message.length > 0) {
      after.segments++;
      after.firstAt ??= event.time;
    }
    if (!isNote(effect)) continue;
    if (effect.key === 'tcp.timeout') after.timeouts++;
    if (effect.key === 'tcp.fast-retransmit' || effect.key === 'tcp.late-is-lost') after.halvings++;
    if (effect.key === 'tcp.received' || effect.key === 'tcp.gap-closed') {
      after.read += effect.key === 'tcp.gap-closed' ? effect.args.readable : effect.args.bytes;
      after.lastAt = event.time;
    }
  }
  return after;
}

const record: Fold<Counts> = {
  on: onSegments,
  initial: nothing,
  step: (value, event) => (isEventOf(tcp, event) ? count(value, event) : value),
};

export const tcpMetrics = connectionMetrics(record);
