import { visibleMessageOf } from '../../base/protocols/appearance.ts';
import type { Frame } from '../state/types.ts';

/** The picture without the messages of these protocols. */
export function withoutHidden(frame: Frame, hidden: readonly string[] = []): Frame {
  if (hidden.length === 0) return frame;
  const isShown = ({ message, process }: Frame['flights'][number] | Frame['torn'][number]): boolean =>
    !hidden.includes(visibleMessageOf(message, process).process);
  return { ...frame, flights: frame.flights.filter(isShown), torn: frame.torn.filter(isShown) };
}
