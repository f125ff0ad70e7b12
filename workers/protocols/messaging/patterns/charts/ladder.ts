/** The packets between two programs, each from when its first bit leaves until its last one arrives or is lost. */
import type { LadderPacket } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { PacketId, Flight } from '../../../../core/model/packet.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isEventOf } from '../../../shared/folds/access.ts';
import { patterns } from '../protocol.ts';
import type { Message } from '../state.ts';

export type Ladder = (Omit<LadderPacket, 'down'> & { readonly packet: PacketId; readonly from: NodeId })[];

/** The number of newest packets kept. */
const KEPT = 120;

function end(ladder: Ladder, packet: PacketId, ends: number, part: number): void {
  const at = ladder.findLastIndex((band) => band.packet === packet);
  const band = ladder[at];
  if (band && (band.ends !== ends || band.part !== part)) ladder[at] = { ...band, ends, part };
}

function rungOf(
  packet: PacketId,
  message: Message,
  { from, transmitStart, transmitEnd, arrive }: Flight,
): Ladder[number] {
  const isAnswer = message.kind !== 'Message';
  const text = isAnswer ? '' : String(message.number);
  const transmission = transmitEnd - transmitStart;
  return { packet, from, isAnswer, text, leaves: transmitStart, transmission, ends: arrive, part: 1 };
}

export function extendLadder(ladder: Ladder, event: TapeEvent): void {
  const { input, time } = event;
  if (input.kind === 'receive') end(ladder, input.packet, time, 1);
  if (input.kind === 'drop') {
    end(ladder, input.packet, time, input.position ?? (input.reason === 'queue' ? 0 : 1));
  }
  for (const effect of event.effects) {
    if (effect.kind === 'lost') end(ladder, effect.packet, time, effect.position);
  }
  if (!isEventOf(patterns, event)) return;
  for (const effect of event.effects) {
    if (effect.kind !== 'send' || effect.flight === null) continue;
    ladder.push(rungOf(effect.packet, effect.message, effect.flight));
    if (ladder.length > KEPT) ladder.shift();
  }
}

/** @param top the node whose row is the upper one */
export function bandsOf(ladder: Ladder, top: NodeId): readonly LadderPacket[] {
  return ladder.map(({ packet: _packet, from, ...band }) => ({ ...band, down: from === top }));
}
