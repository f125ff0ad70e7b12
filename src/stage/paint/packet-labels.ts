/** The names beside the messages in flight. They are drawn on the packets' canvas, which each frame paints anyway. */
import type { PacketInFlight } from '../../../workers/service/contract.ts';
import { messageLabel } from '../../base/i18n/message-names.ts';
import { glyphOf } from '../../base/protocols/appearance.ts';
import { around, measureText } from '../labels/forms.ts';
import { placeLabels, withPlaces, type LabelMap } from '../labels/place.ts';
import type { Box, Size } from '../layout/geometry.ts';
import type { Colours } from './colours.ts';
import type { PacketPlace } from './packets.ts';

const FONT_SIZE = 12;
const HALF_HEIGHT = 9;
/** Further messages of the same name are known by their glyph. */
const REPEATS_MAX = 2;

/** Packets move in every frame, so their names are placed last, in the room that all other labels have left. */
export function mountPacketLabels(context: CanvasRenderingContext2D) {
  const font = `600 ${FONT_SIZE}px ${getComputedStyle(context.canvas).fontFamily}`;
  let placement: LabelMap = new Map();
  return (
    flights: readonly PacketInFlight[],
    places: readonly PacketPlace[],
    radius: number,
    room: Size & { readonly taken: readonly Box[] },
    colours: Colours,
  ): void => {
    const bodies = places.map(({ packet, x, y }) => ({
      packet,
      round: true,
      box: { x, y, halfWidth: radius, halfHeight: radius },
    }));
    const labels = flights.flatMap(({ packet, message, process }) => {
      const glyph = bodies.find((each) => each.packet === packet);
      if (!glyph) return [];
      const text = messageLabel(message, process);
      const size = { halfWidth: measureText(text, FONT_SIZE, true) / 2 + 6, halfHeight: HALF_HEIGHT };
      const { hue } = glyphOf(message, process);
      return {
        id: packet,
        priority: 'extra' as const,
        forms: [around(glyph.box, size, [3])],
        owners: [glyph],
        text,
        hue,
      };
    });
    placement = placeLabels(labels, { ...room, bodies, lines: [] }, placement);
    Object.assign(context, { font, textAlign: 'center', textBaseline: 'middle', lineWidth: 1 });
    const placed = withPlaces(labels, placement);
    for (const [at, { text, hue, box }] of placed.entries()) {
      if (placed.slice(0, at).filter((other) => other.text === text).length >= REPEATS_MAX) continue;
      const { halfWidth } = box;
      context.beginPath();
      context.roundRect(box.x - halfWidth, box.y - HALF_HEIGHT, 2 * halfWidth, 2 * HALF_HEIGHT, HALF_HEIGHT);
      context.fillStyle = colours.sheet;
      context.strokeStyle = colours[hue];
      context.fill();
      context.stroke();
      context.fillStyle = colours.ink;
      context.fillText(text, box.x, box.y + 0.5);
    }
  };
}
