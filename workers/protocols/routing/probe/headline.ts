import type { Headline, Observed } from '../../../core/model/headline.ts';
import { originalPacketId, senderOfPacket, type DropReason, type PacketId } from '../../../core/model/packet.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { isObject } from '../../../core/util/json.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { notesOf } from '../../shared/folds/notes.ts';

const ARRIVALS = ['probe.received', 'probe.gap', 'probe.late', 'probe.duplicate'] as const;
/** Drop reasons that can hit a probe on a working route. */
const MISHAPS: readonly DropReason[] = ['loss', 'queue', 'checksum', 'hand'];

/** By sender: whether its newest probe with a known outcome had a route, and when that probe was sent. */
type Streams = Table<{ readonly hasRoute: boolean; readonly sentAt: Nanoseconds }>;

/** `pings` maps each packet of a ping to the ping's first packet. */
type Memory = { readonly streams: Streams; readonly pings: Table<PacketId> };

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

function hasCopyInFlight({ event, dropped, worldView }: Observed, work: AccountDraft): boolean {
  const sender = senderOfPacket(dropped!.id, (node) => worldView.config(node, 'probe') !== undefined);
  // Copies are made on links. The search is long while probes pile up at a frozen receiver.
  if (event.node === sender && work.offeredAt(dropped!.id) === event.time) return false;
  return worldView.messages('probe', new Set([sender])).some((message) => isSameJson(message, dropped!.message));
}

/**
 * The probes alone, without the routers' packets. A probe is known by its packet, because a sender that restarts repeats
 * its numbers. A probe is lost with its last copy.
 */
export const probeHeadline: Headline<Memory> = {
  unit: 'probes',
  on: ['probe.sent', 'drop', ...ARRIVALS, 'probe.ping', 'probe.echo', 'probe.pong'],
  initial: { streams: emptyTable(), pings: emptyTable() },
  observe: (work, observed, { streams, pings }) =>
    isOfPing(observed)
      ? { streams, pings: followPing(work, observed, pings) }
      : { streams: followProbe(work, observed, streams), pings },
};

function isOfPing({ event: { input }, dropped }: Observed): boolean {
  const message = input.kind === 'receive' ? input.message : dropped?.process === 'probe' && dropped.message;
  return input.kind === 'request' || (isObject(message) && message['kind'] !== 'Probe');
}

/** A ping is done when its answer is back. A single one that is lost is no outage. */
function followPing(
  work: AccountDraft,
  { event: { input, effects } }: Observed,
  pings: Memory['pings'],
): Memory['pings'] {
  const sent = effects.find((effect) => effect.kind === 'send')?.packet;
  const packet = 'packet' in input ? input.packet : sent!;
  const ping = tableGet(pings, packet) ?? tableGet(pings, originalPacketId(packet)) ?? packet;
  if (input.kind === 'request') work.send(ping);
  else if (input.kind === 'drop') work.lose(ping);
  else if (!sent) work.deliver(ping);
  return sent ? tableSet(pings, sent, ping) : pings;
}

function followProbe(work: AccountDraft, observed: Observed, before: Streams): Streams {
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
  if (!hasCopyInFlight(observed, work)) work.lose(dropped.copy === 0 ? dropped.id : originalPacketId(dropped.id));
  return streams;
}
