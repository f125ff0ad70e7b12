import type { Headline, Observed } from '../../../core/model/headline.ts';
import { originalPacketId, senderOfPacket, type DropReason, type PacketId } from '../../../core/model/packet.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { notesOf } from '../../shared/folds/notes.ts';

const ARRIVALS = ['probe.received', 'probe.gap', 'probe.late', 'probe.duplicate'] as const;
/** Drop reasons that can hit a probe on a working route. */
const MISHAPS: readonly DropReason[] = ['loss', 'queue', 'checksum', 'hand'];

/** By sender: whether its newest probe with a known fate had a route, and when that probe was sent. */
type Streams = Table<{ readonly hasRoute: boolean; readonly sentAt: Nanoseconds }>;

/** A stream without a route is an outage, however few probes it loses. */
function followRoute(
  work: AccountDraft,
  { worldView }: Observed,
  streams: Streams,
  probe: PacketId,
  hasRoute: boolean,
): Streams {
  const sentAt = work.offeredAt(probe);
  if (sentAt === undefined) return streams;
  const sender = senderOfPacket(probe, (node) => worldView.config(node, 'probe') !== undefined);
  const known = tableGet(streams, sender);
  if (known && known.sentAt > sentAt) return streams;
  const next = tableSet(streams, sender, { hasRoute, sentAt });
  if (known?.hasRoute !== hasRoute) work.setAvailable(tableValues(next).every((stream) => stream.hasRoute));
  return next;
}

function hasCopyInFlight({ dropped, worldView }: Observed): boolean {
  const sender = senderOfPacket(dropped!.id, (node) => worldView.config(node, 'probe') !== undefined);
  return worldView.messages('probe', new Set([sender])).some((message) => isSameJson(message, dropped!.message));
}

/**
 * The probes alone, without the routers' packets. A probe is known by its packet, because a sender that restarts repeats
 * its numbers. A probe is lost with its last copy.
 */
export const probeHeadline: Headline<Streams> = {
  unit: 'probes',
  on: ['probe.sent', 'drop', ...ARRIVALS],
  initial: emptyTable(),
  observe(work, observed, before) {
    const { event, dropped } = observed;
    const { input, effects } = event;
    let streams = before;
    if (notesOf(event, 'probe.sent').length > 0) {
      for (const effect of effects) if (effect.kind === 'send') work.send(effect.packet);
    }
    if (input.kind === 'receive') {
      streams = followRoute(work, observed, streams, input.packet, true);
      work.deliver(input.packet);
      work.deliver(originalPacketId(input.packet));
    }
    if (dropped?.process !== 'probe') return streams;
    const hasNoRoute = input.kind === 'drop' && !MISHAPS.includes(input.reason);
    if (hasNoRoute) streams = followRoute(work, observed, streams, dropped.id, false);
    if (!hasCopyInFlight(observed)) work.lose(dropped.copy === 0 ? dropped.id : originalPacketId(dropped.id));
    return streams;
  },
};
