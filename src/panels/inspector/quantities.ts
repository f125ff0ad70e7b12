import { DRIFT_MAX, DRIFT_MIN, type ClockError } from '../../../workers/core/model/clock.ts';
import { SECOND, TIME_MAX } from '../../../workers/core/model/time.ts';
import type { LinkDirection, LinkId } from '../../../workers/core/model/topology.ts';
import { directionFormats, formatDrift } from '../../run/interventions/sentences.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { readBareNumber, readQuantity, readQuantityOrZero } from '../../../workers/core/model/quantity.ts';

type LinkQuantity = keyof LinkDirection;
type ClockQuantity = keyof ClockError;
export type Quantity = LinkQuantity | ClockQuantity;

/** Gives both directions of these links the same values, in one step. */
export function setLinks(links: readonly LinkId[], set: Partial<LinkDirection>): Intervention {
  const changes = links.map((link) => ({ kind: 'set-link', link, set }) as const);
  return changes.length === 1 ? changes[0]! : { kind: 'redraw', changes };
}

/** The parameters of a node's clock error. */
export const clockQuantities: readonly ClockQuantity[] = ['offset', 'drift'];

/** Formats a value for its field, in a form that can be parsed again. */
export function showQuantity(quantity: Quantity, value: number): string {
  if (quantity === 'offset') return formatDuration(value);
  return quantity === 'drift' ? formatDrift(value) : directionFormats[quantity](value);
}

const OFFSET_MAX = 1_000_000 * SECOND;

const within = (value: number | null, minimum: number, maximum: number): number | null =>
  value !== null && value >= minimum && value <= maximum ? value : null;
const whole = (value: number | null): number | null => (Number.isInteger(value) ? value : null);
const rounded = (value: number | null): number | null => value && Math.round(value);

/**
 * Parses the typed text.
 * @returns the value in the unit of `LinkDirection` or `ClockError`, or null if invalid. The text
 *   `quantity.NAME.expected` describes the valid input.
 */
export function readField(quantity: Quantity, typed: string): number | null {
  switch (quantity) {
    case 'cost':
      return within(whole(readBareNumber(typed, true)), 1, 65_535);
    case 'latency':
    case 'jitter':
      return within(readQuantityOrZero(typed, 'duration'), 0, TIME_MAX);
    case 'bandwidth':
      return typed.trim() === '∞' ? 0 : within(rounded(readQuantity(typed, 'bandwidth')), 1, 1e15);
    case 'queue':
      return within(rounded(readQuantity(typed, 'bytes')), 1, 1e12);
    case 'loss':
    case 'duplication':
    case 'reordering':
      return within(readQuantityOrZero(typed, 'share'), 0, 1);
    case 'offset':
      return within(readQuantityOrZero(typed, 'duration'), -OFFSET_MAX, OFFSET_MAX);
    case 'drift':
      return within(whole(readBareNumber(typed, true) ?? readQuantity(typed, 'drift')), DRIFT_MIN, DRIFT_MAX);
  }
}
