import { isObject, type JsonObject } from '../util/json.ts';
import type { Scenario } from './scenario.ts';

/** The upper left corners of the cards in a system's diagram, by `PART` or `PART/REGION`. */
export type PartPositions = { readonly [card: string]: readonly [x: number, y: number] };

/** The document's `positions` of the parts that it has. An unfinished document has not been validated. */
export function readPartPositions({ positions, parts }: JsonObject): PartPositions {
  if (!isObject(positions) || !isObject(parts)) return {};
  const entries = Object.keys(positions)
    .sort()
    .flatMap((card) => {
      const [x, y] = [positions[card]].flat();
      const isValid = typeof x === 'number' && typeof y === 'number' && Object.hasOwn(parts, card.split('/')[0]!);
      return isValid ? [[card, [clamp(x), clamp(y)] as const] as const] : [];
    });
  return Object.fromEntries(entries);
}

/** Whether the system was guessed from a drawing. */
export const isDrawn = (document: JsonObject | undefined): boolean =>
  isObject(document?.['imported']) && document['imported']['drawn'] === true;

const clamp = (coordinate: number): number => Math.max(-1e6, Math.min(1e6, coordinate));

/** Writes the positions that the user has chosen, if any, into the scenario's source. */
export function withPartPositions(scenario: Scenario, chosen: PartPositions | undefined): Scenario {
  if (!chosen || !scenario.source) return scenario;
  const { positions: _earlier, ...rest } = scenario.source.document;
  const positions = readPartPositions({ ...rest, positions: chosen });
  const document = Object.keys(positions).length > 0 ? { ...rest, positions } : rest;
  return { ...scenario, source: { ...scenario.source, document } };
}
