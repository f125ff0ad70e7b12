import type { PacketId } from '../../../workers/core/model/packet.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { translate } from '../../base/i18n/text.ts';
import type { StageContext } from './context.ts';
import { nearestOn, type Point } from '../layout/geometry.ts';
import type { Gesture } from '../gestures/press.ts';

/** A message released farther than this from its link is dropped (px). */
const REACH = 28;

/** Keys that advance the playhead. */
const FORWARD: ReadonlySet<string> = new Set(['ArrowRight', ' ', 'End', ']']);

/**
 * Grabbing a message pauses the run. Released away from its link, the message is lost; nearby, it springs back. If the
 * user advances time meanwhile, by a key or another finger, the message is delayed by exactly that time.
 */
export function grabPacket(context: StageContext, packet: PacketId): Gesture {
  const { session, picture, redraw } = context;
  const { over } = picture;
  const listening = new AbortController();
  /** The time since which the simulation holds the packet; null until time advances. */
  let since: number | null = null;
  let pointer: Point | null = null;
  session.player.pause();

  const away = (at: Point): boolean => {
    const flight = context.frame()?.flights.find((each) => each.packet === packet);
    const link = flight && context.scene().link(flight.flight.link);
    return link ? nearestOn(link.curve, at).distance > REACH : false;
  };
  const show = (): void => {
    if (!pointer) return;
    picture.held = { packet, at: pointer };
    redraw();
    const time = since === null ? 0 : session.player.playhead.time - since;
    if (away(pointer)) over.tip(pointer, translate('stage.grab.drop'));
    else if (since === null) over.tip(pointer, translate('stage.grab.back'), translate('stage.grab.wait'));
    else {
      over.tip(pointer, translate('stage.grab.held', { time: formatDuration(time) }), translate('stage.grab.put-back'));
    }
  };
  /** Holds the packet in the simulation, then lets time advance. */
  const hold = (event: Event, goOn: () => void): void => {
    if (since !== null) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    since = session.player.playhead.time;
    void session.act({ kind: 'hold', packet }).then(goOn);
  };
  const holdOnKey = (event: KeyboardEvent): void => {
    if (!FORWARD.has(event.key) || event.metaKey || event.ctrlKey || event.altKey) return;
    const { key, code, shiftKey } = event;
    const again = new KeyboardEvent('keydown', { key, code, shiftKey, bubbles: true, cancelable: true });
    hold(event, () => document.body.dispatchEvent(again));
  };
  const holdOnClick = (event: MouseEvent): void => {
    const control = event.target instanceof Element ? event.target.closest<HTMLElement>('.transport button') : null;
    if (control) hold(event, () => control.click());
  };
  document.addEventListener('keydown', holdOnKey, { signal: listening.signal, capture: true });
  document.addEventListener('click', holdOnClick, { signal: listening.signal, capture: true });
  const stopFrames = session.player.onFrame(() => {
    if (since !== null) show();
  });

  const letGo = (): void => {
    listening.abort();
    stopFrames();
    pointer = null;
    picture.held = null;
    redraw();
    over.tip(null);
  };
  return {
    move: (at) => {
      pointer = at;
      show();
    },
    end: (at, moved) => {
      const lost = moved && away(at);
      letGo();
      if (lost) context.act({ kind: 'drop', packet });
      else if (since !== null) context.act({ kind: 'release', packet });
      else if (!moved) session.select({ kind: 'packet', id: packet });
    },
    cancel: () => {
      letGo();
      if (since !== null) context.act({ kind: 'release', packet });
    },
  };
}
