import type { MessageDelay } from '../../../workers/core/model/presentation/diagram.ts';
import { MICROSECOND, MILLISECOND } from '../../../workers/core/model/time.ts';
import { formatBandwidth, formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { sumOf } from '../delays/DelayParts.tsx';

/** The speed of light in fibre (km/ms). */
const SIGNAL_SPEED = 200;

/** Short, and exact enough to calculate with: `2.5 kB`. */
export function formatSize(bytes: number): string {
  if (bytes < 1000) return `${formatNumber(bytes)} B`;
  return bytes < 1e6 ? `${formatNumber(bytes / 1000)} kB` : `${formatNumber(bytes / 1e6)} MB`;
}

/** The terms of a delay: in sizes and distances where all links are alike, and otherwise as times. */
export function delayTerms(delay: MessageDelay) {
  const { bytes, packets, packetBytes, links, bandwidth } = delay;
  const times = (count: number, term: string): string => (count === 1 ? term : `${count} × ${term}`);
  const size =
    packets === 1 || links === 1
      ? times(links, formatSize(bytes))
      : `(${formatSize(bytes)} + ${times(links - 1, formatSize(packetBytes))})`;
  const distance = formatNumber((SIGNAL_SPEED * delay.propagation) / links / MILLISECOND);
  return {
    // Each transmission is rounded up to a nanosecond.
    queueing: delay.queueing < MICROSECOND ? null : formatDuration(delay.queueing),
    transmission: bandwidth ? `${size} × 8 b/B ÷ ${formatBandwidth(bandwidth)}` : formatDuration(delay.transmission),
    propagation: bandwidth ? times(links, `${distance} km ÷ ${SIGNAL_SPEED} km/ms`) : formatDuration(delay.propagation),
    sum: formatDuration(sumOf(delay)),
  };
}

/** The end of an axis that holds a time. It changes in steps, so that a bar visibly follows a slider. */
export function axisEnd(time: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, time)));
  return power * [1, 2, 4, 6, 10].find((factor) => power * factor >= time)!;
}

/** The share of messages of which not every attempt is lost: `1 − 0.2³ = 99.2%`. */
export function expectedShare(loss: number, attempts: number): string {
  const power = attempts === 1 ? '' : String(attempts).replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(digit)]!);
  // Rounded down, so that a small risk never reads as 100%.
  const tenths = Math.min(999, Math.floor(1000 * (1 - loss ** attempts) + 1e-9));
  return `1 − ${formatNumber(loss)}${power} ${tenths === 999 ? '≥' : '='} ${formatNumber(tenths / 10)}%`;
}
