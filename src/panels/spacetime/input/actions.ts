/** The intervention that results from dragging an arrow's head. */
import type { Intervention } from '../../../../workers/core/model/intervention.ts';
import type { Session } from '../../../run/state/types.ts';
import type { AxisKind } from '../../timeline/axis.ts';
import type { DiagramPoint } from './gestures.ts';
import type { Arrow } from '../model/piece.ts';
import { toPlace, toValue, type Plan } from '../model/plan.ts';

/** Releasing an arrow's head this far below the last lifeline drops the packet (px). */
const BELOW = 14;
/** A head that is moved by less (px) springs back. */
const SPRING = 3;

/** The action of releasing here: a delay if later, a drop if below the lifelines, otherwise null. */
export function actionAt(arrow: Arrow, place: DiagramPoint, plan: Plan, kind: AxisKind): Intervention | null {
  if (place.across > plan.across.end + BELOW) return { kind: 'drop', packet: arrow.packet };
  if (kind !== 'time' || place.along < toPlace(plan, arrow.endedAt) + SPRING) return null;
  return { kind: 'delay', packet: arrow.packet, by: Math.round(toValue(plan, place.along)) - arrow.endedAt };
}

/** Applies the action while the packet is in flight: at the playhead, or else just after it was sent. */
export async function doToPacket(session: Session, arrow: Arrow, action: Intervention): Promise<void> {
  const { player } = session;
  player.pause();
  const flies = player.frame()?.flights.some(({ packet }) => packet === arrow.packet);
  if (flies !== true) await stand(session, arrow.sent);
  await session.act(action);
}

/** Resolves when the playhead has reached the event. */
function stand({ player }: Session, event: number): Promise<void> {
  return new Promise((resolve) => {
    const stop = player.onFrame(({ playhead }) => {
      if (playhead.event !== event) return;
      stop();
      resolve();
    });
    player.seekEvent(event);
  });
}
