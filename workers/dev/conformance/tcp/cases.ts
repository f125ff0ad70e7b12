/** Transfers from a client to a server, over the settings that both Linux and Netsplit have. */
import type { Random } from '../suite.ts';

export type Transfer = {
  readonly latencyMs: number;
  /** Bits per second. */
  readonly bandwidth: number;
  readonly bytes: number;
  readonly writeBytes: number;
  readonly writeIntervalMs: number;
  readonly readAfterMs: number;
  readonly receiveBuffer: number;
  readonly segmentBytes: number;
  readonly congestionControl: 'reno' | 'cubic';
  readonly initialWindow: number;
  readonly initialThreshold: number;
  readonly sack: boolean;
  readonly nagle: boolean;
  readonly delayedAck: boolean;
  /** Data segments, counted from 1 as they are sent. */
  readonly lose: readonly number[];
  readonly late: { readonly segment: number; readonly byMs: number } | null;
};

/** `readMs`: from the first SYN until the last byte is read; null: not within the limit. `resent` are among `segments`. */
export type Outcome = { readonly readMs: number | null; readonly segments: number; readonly resent: number };

export const LIMIT_SECONDS = 120;

export function generate(random: Random): Transfer {
  const among = <Value>(...values: readonly Value[]): Value => values[random(values.length)]!;
  const between = (least: number, most: number): number => least + random(most - least + 1);
  const latencyMs = among(between(10, 50), between(50, 150), between(50, 150), between(150, 800));
  const segmentBytes = among(1448, 1448, 1448, between(524, 8948));
  const isInPieces = random(3) === 0;
  const writeBytes = isInPieces ? among(between(10, 500), between(500, 20_000)) : 0;
  const bytes = isInPieces
    ? writeBytes * between(3, 30)
    : among(between(1, 20 * segmentBytes), between(20, 150) * segmentBytes, between(150, 600) * segmentBytes - 1);
  const segments = Math.ceil(bytes / Math.min(segmentBytes, writeBytes || segmentBytes));
  const firstLost = between(1, segments);
  const burst = Array.from({ length: between(2, 4) }, (_, index) => firstLost + index);
  const scattered = [firstLost, between(1, segments), between(1, segments)];
  const lose = among([], [], [firstLost], [firstLost], burst, scattered);
  const late = { segment: between(1, segments), byMs: between(5, 2 * latencyMs) };
  return {
    latencyMs,
    bandwidth: among(1e9, 1e9, 1e9, between(2, 50) * 1e6),
    bytes,
    writeBytes,
    writeIntervalMs: isInPieces ? between(5, 300) : 0,
    readAfterMs: random(8) === 0 ? between(200, 3000) : 0,
    receiveBuffer: random(5) === 0 ? between(16, 100) * segmentBytes : 33_554_432,
    segmentBytes,
    congestionControl: among('reno', 'cubic'),
    initialWindow: among(10, 10, between(1, 40)),
    initialThreshold: random(5) === 0 ? between(8, 64) : 0,
    sack: random(3) > 0,
    nagle: random(2) === 0,
    delayedAck: random(4) > 0,
    lose,
    late: lose.length === 0 && random(2) === 0 ? late : null,
  };
}
