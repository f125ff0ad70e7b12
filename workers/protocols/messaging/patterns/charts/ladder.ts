/** The packets between two programs, each from when its first bit leaves until its last one arrives or is lost. */
import type { LadderPacket } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { PacketId } from '../../../../core/model/packet.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Message } from '../state.ts';

export type Ladder = readonly (Omit<LadderPacket, 'down'> & { readonly packet: PacketId; readonly from: NodeId })[];

/** So many of the newest are kept. */
const KEPT = 120;

function ended(ladder: Ladder, packet: PacketId, ends: number, part: number): Ladder {
  const at = ladder.findLastIndex((band) => band.packet === packet);
  const band = ladder[at];
  return !band || (band.ends === ends && band.part === part) ? ladder : ladder.with(at, { ...band, ends, part });
}

export function ladderAfter(before: Ladder, { input, effects, time, process }: TapeEvent): Ladder {
  let ladder = before;
  if (input.kind === 'receive') ladder = ended(ladder, input.packet, time, 1);
  if (input.kind === 'drop') {
    ladder = ended(ladder, input.packet, time, input.position ?? (input.reason === 'queue' ? 0 : 1));
  }
  for (const effect of effects) {
    if (effect.kind === 'lost') ladder = ended(ladder, effect.packet, time, effect.position);
    if (effect.kind !== 'send' || effect.flight === null || process !== 'patterns') continue;
    const { from, transmitStart, transmitEnd, arrive } = effect.flight;
    const message = effect.message as Message;
    const text = message.kind === 'Message' ? String(message.number) : '';
    ladder = [
      ...ladder.slice(1 - KEPT),
      {
        packet: effect.packet,
        from,
        isAnswer: message.kind !== 'Message',
        text,
        leaves: transmitStart,
        transmission: transmitEnd - transmitStart,
        ends: arrive,
        part: 1,
      },
    ];
  }
  return ladder;
}

/** @param top the node whose row is the upper one */
export function bandsOf(ladder: Ladder, top: NodeId): readonly LadderPacket[] {
  return ladder.map(({ from, isAnswer, text, leaves, transmission, ends, part }) => ({
    down: from === top,
    isAnswer,
    text,
    leaves,
    transmission,
    ends,
    part,
  }));
}
