/** The packets between two programs, each from when its first bit leaves until its last one arrives or is lost. */
import type { LadderPacket } from '../../../../core/model/presentation/chart.ts';
import type { Crossing } from '../../../../core/model/presentation/diagram.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { beginCrossings, endCrossings } from '../../../shared/charts/crossings.ts';
import { isEventOf } from '../../../shared/folds/access.ts';
import { patterns } from '../protocol.ts';
import type { Message } from '../state.ts';

function labelOf(message: Message) {
  return message.kind === 'Message'
    ? { text: String(message.number), isAnswer: false, isRepeated: message.attempt > 1 }
    : { text: '', isAnswer: true, isRepeated: false };
}

export function extendLadder(ladder: Crossing[], event: TapeEvent): void {
  endCrossings(ladder, event);
  if (isEventOf(patterns, event)) beginCrossings(ladder, event, labelOf);
}

/** @param top the node whose row is the upper one */
export function bandsOf(ladder: readonly Crossing[], top: NodeId): readonly LadderPacket[] {
  return ladder.map(({ from, isAnswer, text, leaves, transmission, ends, part }) => {
    return { down: from === top, isAnswer, text, leaves, transmission, ends, part };
  });
}
