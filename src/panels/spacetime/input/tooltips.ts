/** Tooltips for the hovered or dragged item, and a cover over the part of the tape still being computed. */
import type { Intervention } from '../../../../workers/core/model/intervention.ts';
import { describe } from '../../caption/describe.ts';
import { sceneOf } from '../../caption/scene.ts';
import { formatDuration, formatInstant } from '../../../base/i18n/format.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import { translate } from '../../../base/i18n/text.ts';
import { eventInChunk as eventOf } from '../../../run/frames/frame.ts';
import type { Session } from '../../../run/state/types.ts';
import type { DiagramPoint } from './gestures.ts';
import type { Arrow } from '../model/piece.ts';
import { toPlace, turned, type Plan } from '../model/plan.ts';
import type { Pointed } from './pointing.ts';
import type { View } from '../model/view.ts';

export type Tips = {
  point(at: Pointed | null): void;
  /** Shows the action that releasing an arrow's head here would take. */
  pull(arrow: Arrow, place: DiagramPoint, action: Intervention | null): void;
  /** Covers the part of the tape that is not loaded yet. */
  draw(view: View): void;
};

/** The gap between a tooltip and its target (px). */
const AWAY = 12;

export function mountTips(root: HTMLElement, session: Session): Tips {
  const tip = document.createElement('div');
  tip.className = 'sttip';
  tip.hidden = true;
  const waits = [0, 1].map(() => {
    const wait = document.createElement('p');
    wait.className = 'stwait';
    wait.hidden = true;
    return wait;
  });
  root.append(tip, ...waits);
  let plan: Plan | null = null;

  const show = (text: string, place: DiagramPoint): void => {
    tip.textContent = text;
    tip.hidden = text === '' || plan === null;
    if (tip.hidden || !plan) return;
    const [x, y] = turned(plan.vertical, place.along, place.across);
    const { offsetWidth: width, offsetHeight: height } = tip;
    const left = Math.min(root.clientWidth - width - 4, Math.max(4, x + AWAY));
    const above = y - height - AWAY;
    tip.style.transform = `translate(${left.toFixed(0)}px, ${(above > 2 ? above : y + AWAY).toFixed(0)}px)`;
  };

  return {
    point(at) {
      if (at) show('event' in at ? sentence(session, at.event) : packetText(session, at.arrow), at);
      else tip.hidden = true;
    },
    pull(arrow, place, action) {
      show(
        action === null
          ? translate('spacetime.pull', { message: arrow.kind.name })
          : action.kind === 'delay'
            ? translate('spacetime.pull.delay', { time: formatDuration(action.by) })
            : translate('spacetime.pull.drop'),
        place,
      );
    },
    draw(view) {
      ({ plan } = view);
      missing(view).forEach(([start, end], at) => cover(waits[at]!, view, start, end));
    },
  };
}

/** The visible ranges before and after the loaded part of the tape (px along the axis). */
function missing({ known, plan: { along, span }, plan }: View): readonly (readonly [number, number])[] {
  if (!known) {
    return [
      [along.start, along.end],
      [0, 0],
    ];
  }
  return [
    known.start > span.start ? [along.start, Math.min(along.end, toPlace(plan, known.start))] : [0, 0],
    known.end < span.end ? [Math.max(along.start, toPlace(plan, known.end)), along.end] : [0, 0],
  ];
}

/** A narrower cover has no text (px). */
const NARROW = 70;

function cover(wait: HTMLElement, { plan, chain }: View, start: number, end: number): void {
  const hidden = end - start < NARROW;
  if (wait.hidden !== hidden) wait.hidden = hidden;
  if (hidden) return;
  const text = translate(chain.crowded ? 'spacetime.crowded' : 'spacetime.computing');
  if (wait.textContent !== text) wait.textContent = text;
  const [x, y] = turned(plan.vertical, (start + end) / 2, (plan.across.start + plan.across.end) / 2);
  wait.style.transform = `translate(${x.toFixed(0)}px, ${y.toFixed(0)}px) translate(-50%, -50%)`;
}

/** An event's description if the player has loaded its chunk; otherwise its time. */
function sentence(session: Session, event: number): string {
  const chunk = session.player.chunk();
  const found = chunk && eventOf(chunk, event);
  if (!chunk || !found) return '';
  const { key, args } = describe(found, sceneOf(session, chunk, null)).sentence;
  return `${translate(key, args, sessionNames(session))} · ${formatInstant(found.time)}`;
}

function packetText(session: Session, { kind, from, to, queuedAt, endedAt, lost }: Arrow): string {
  const names = sessionNames(session);
  const text = translate('spacetime.packet', {
    message: kind.name,
    from: names.node(from),
    to: names.node(to),
    time: formatDuration(endedAt - queuedAt),
  });
  return lost === null ? text : `${text} · ${translate(`drop.${lost}`)}`;
}
