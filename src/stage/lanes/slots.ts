import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { textWidth } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';

/**
 * The slots of a server's queue, from right to left. Positions are relative to the server's middle, except `tail`,
 * which is in stage coordinates (px).
 */
export type Slots = {
  readonly shown: number;
  /** Left edge of the first slot. */
  readonly first: number;
  readonly pitch: number;
  readonly width: number;
  readonly height: number;
  /** The text at the queue's tail, and the position at which that text ends. */
  readonly words: string;
  readonly wordsEnd: number;
  /** The left end of the queue and its text, where arriving requests stop. */
  readonly tail: number;
};

/** Gap between the box and its queue, and between the queue and arriving requests (px). */
const GAP = 10;
/**
 * A slot's pitch is chosen to fit this many slots, within these bounds (px). All queues share one pitch, so that their
 * lengths can be compared.
 */
const ROOM_FOR = 36;
const PITCH_MAX = 13;
const PITCH_MIN = 5.2;
/** Room for the ellipsis of requests without a slot (px). */
const DOTS = 16;
/** The fraction of its pitch that a slot fills. */
const FILLED = 0.73;
/** Font size of a queue's text, and the least height of a server that shows it (px). */
const LETTERS = 12;
const LINE_HEIGHT = 9;
/** Length of a queue to which no lane leads (px). */
const ALONE = 120;

/**
 * @param listed the number of queued requests with a known arrival time
 * @param length the queue's length
 * @param words the server's status
 */
export function slotsOf(server: NodeMark, listed: number, length: number, words: string): Slots {
  const { box } = server;
  const room = roomOf(server) - 2 * GAP;
  const pitch = Math.min(PITCH_MAX, Math.max(PITCH_MIN, room / ROOM_FOR));
  // A short box gets no status text.
  const said = 2 * box.halfHeight >= LINE_HEIGHT ? words : '';
  const forWords = said === '' ? 0 : textWidth(said, LETTERS) + GAP;
  const fitting = Math.max(0, Math.floor((room - forWords) / pitch));
  const shown = Math.min(listed, length > fitting ? Math.max(0, fitting - Math.ceil(DOTS / pitch)) : fitting);
  const width = pitch * FILLED;
  const first = -box.halfWidth - GAP - width;
  const beyond = length > shown ? DOTS : 0;
  const end = first - Math.max(0, shown - 1) * pitch - beyond + (shown === 0 ? width : 0);
  const wordsEnd = end - (shown === 0 ? 0 : GAP);
  return {
    shown,
    first,
    pitch,
    width,
    height: Math.min(16, Math.max(box.halfHeight * 1.06, Math.min(10, box.halfHeight * 1.6))),
    words: said,
    wordsEnd,
    tail: box.x + wordsEnd - forWords,
  };
}

/** The straight run of the lanes that lead to a server. */
function roomOf({ links, box }: NodeMark): number {
  const bend = links.find(({ curve }) => curve.bend)?.curve.bend;
  return bend ? box.x - box.halfWidth - bend.at.x : ALONE;
}

/** The waiting times at which a slot gets the next darker shade. A new request has the lightest. */
export const SHADES: readonly Nanoseconds[] = [30, 100, 300, 1000].map((each) => each * MILLISECOND);

/** The step of the order ramp for a waiting time, 2 to 6. */
export function shadeOf(waited: Nanoseconds): number {
  return 2 + SHADES.filter((from) => waited >= from).length;
}
