/** The key `positions`: where the cards of a system's parts stand in its diagram. */
import * as v from 'valibot';
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';
import { validated } from '../../text/validate.ts';
import type { Reader } from './reader.ts';

const position = v.strictTuple([v.number(), v.number()]);

export function checkPositions(reader: Reader, { positions = {}, parts }: JsonObject): ProtocolWarning[] {
  const entries = Object.entries(reader.object(positions, ['positions']) ?? {});
  for (const [card, value] of entries) reader.attempt(['positions', card], (name) => validated(position, value, name));
  const names = entries.map(([card]) => card).filter((card) => !Object.hasOwn(objectIn(parts), card.split('/')[0]!));
  return names.length > 0 ? [{ key: 'warning.positions', args: { names } }] : [];
}
