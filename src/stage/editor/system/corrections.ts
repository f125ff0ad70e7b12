/** Corrections of what was guessed from a drawing: a part's kind, and an arrow's direction. */
import type { Call } from '../../../../workers/analysis/diagram/layout.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { KindOfPart } from '../../../../workers/service/contract.ts';
import {
  arrowBetween,
  arrowsOf,
  connected,
  disconnected,
  kindOf,
  partOfEnd,
  partsOf,
  withEnd,
  without,
  withValue,
  type Arrow,
  type Kinds,
  type Known,
} from './document.ts';

export const canTurn = (document: JsonObject, { from, to }: Call, kinds: Kinds): boolean =>
  arrowBetween(document, to, from, kinds) !== undefined;

/** A part that nothing called was given clients, which go once it has a caller. */
export function turned(document: JsonObject, call: Call, known: Known): JsonObject {
  if (!canTurn(document, call, known.kinds)) return document;
  const changed = connected(disconnected(document, call), call.to, call.from, known.kinds);
  const added = `${call.from}-users`;
  return partsOf(changed).has(added) ? without(changed, [added], known) : changed;
}

function callOf({ part, kind, end }: Arrow): Call {
  return kind === 'consumes' ? { from: partOfEnd(end), to: part, kind } : { from: part, to: partOfEnd(end), kind };
}

/** Its region and its number of instances mean the same in every kind. */
function convert(
  given: JsonObject,
  before: KindOfPart | undefined,
  { name, settings, countedBy = 'count' }: KindOfPart,
): JsonObject {
  const [count, limit, { region }] = [given[before?.countedBy ?? 'count'], settings[countedBy], given];
  const most = limit?.type === 'integer' ? limit.maximum : undefined;
  return {
    is: name,
    ...(typeof count === 'number' && most !== undefined && { [countedBy]: Math.min(count, most) }),
    ...(region !== undefined && { region }),
  };
}

/**
 * Gives a part another kind. Each of its arrows stays, or becomes the one that the kinds allow between the two parts: a
 * call to a broker publishes, and a database is called. Clients who are left without a target go.
 */
export function withKind(document: JsonObject, name: string, kind: KindOfPart, known: Known): JsonObject {
  const { kinds } = known;
  const before = kindOf(document, name, kinds);
  if (before?.name === kind.name) return document;
  const converted = convert(partsOf(document).get(name) ?? {}, before, kind);
  const bare = withValue(document, ['parts', name], converted);
  const isAllowed = ({ part, kind: arrow, end }: Arrow): boolean =>
    kindOf(bare, part, kinds)?.arrows[arrow]?.includes(kindOf(bare, partOfEnd(end), kinds)?.name ?? '') === true;
  const arrows = arrowsOf(document, kinds).filter(({ part, end }) => part === name || partOfEnd(end) === name);
  const rewired = arrows.reduce((changed, arrow) => {
    if (isAllowed(arrow)) return arrow.part === name ? withEnd(changed, arrow) : changed;
    const { from, to } = callOf(arrow);
    const [start, end] = arrowBetween(changed, from, to, kinds) ? [from, to] : [to, from];
    return connected(disconnected(changed, callOf(arrow)), start, end, kinds);
  }, bare);
  const targets = kinds.flatMap((each) =>
    Object.entries(each.arrows).flatMap(([key, ends]) => (key === 'connects' ? [] : ends)),
  );
  const isIdle = (part: string): boolean =>
    !targets.includes(kindOf(rewired, part, kinds)?.name ?? '') &&
    arrowsOf(rewired, kinds).every((arrow) => arrow.part !== part);
  const idle = arrows.flatMap(({ part }) => (part !== name && isIdle(part) ? part : []));
  return idle.length > 0 ? without(rewired, idle, known) : rewired;
}
