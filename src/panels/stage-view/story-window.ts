import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { roundLength, timeWindowAt, type TimeWindow } from '../charts/time-window.ts';

/**
 * The time that a view shows: the whole story with a margin, and from 0 if that is near. Outside the story, a window of
 * the same length follows the playhead.
 */
export function storyWindow(story: TimeWindow, now: Nanoseconds): TimeWindow {
  const length = story.until - story.from;
  const from = story.from < length ? 0 : story.from - length / 4;
  const shown = roundLength(story.until + length / 8 - from);
  if (now < from || now > from + 3 * shown) return timeWindowAt(now, shown);
  return { from, until: from + Math.max(shown, roundLength(now - from)) };
}
