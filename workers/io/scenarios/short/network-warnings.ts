/** Slips in a typed network that leave it valid, so that an exercise would get a wrong table. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';
import { joinNames } from '../../../core/util/names.ts';
import { nearest } from '../../text/nearest.ts';
import { linksObject, pairObject } from './links.ts';
import { isList, itemsOf } from './reader.ts';

/** Nobody types a larger network, and each name is compared with each. */
const TYPED_NODES_MAX = 100;

const endsOf = ({ ends }: JsonObject): string[] =>
  itemsOf(ends, []).flatMap(([end]) => (typeof end === 'object' ? [] : String(end)));

const overrides = (later: JsonObject, earlier: JsonObject): boolean =>
  Object.entries(later).some(([key, value]) => key !== 'ends' && key in earlier && !isSameJson(value, earlier[key]));

function repeatedPairs(pairs: readonly JsonObject[]): ProtocolWarning[] {
  const seen = new Map<string, JsonObject>();
  return pairs.flatMap((pair) => {
    const [from, to] = endsOf(pair);
    if ('id' in pair || from === undefined || to === undefined) return [];
    const key = joinNames([from, to].toSorted());
    const earlier = seen.get(key);
    seen.set(key, pair);
    const isLost = earlier && (overrides(pair, earlier) || 'oneWay' in pair);
    return isLost ? [{ key: 'warning.pair-twice', args: { from, to } } as const] : [];
  });
}

/** Short names, and those of a series such as `RouterA` and `RouterB`, are alike on purpose. */
function isMisspelling(name: string, other: string): boolean {
  if (name.toLowerCase() === other.toLowerCase()) return true;
  const [stem = '', otherStem = ''] = [name, other].map((each) => each.replace(/\d+|[A-Z]$|[-_ ].$/g, ''));
  return stem.length > 4 && stem !== otherStem && stem[0] === otherStem[0] && nearest(stem, [otherStem]) !== null;
}

/** Without `nodes`, every name makes a node. One that at most one link has may be a typo. */
function inventedNodes(pairs: readonly JsonObject[], nodes: readonly NodeId[]): ProtocolWarning[] {
  const hasCosts = pairs.some((pair) => 'cost' in pair);
  return nodes.flatMap((node): ProtocolWarning[] => {
    const [only, second] = pairs.filter((pair) => endsOf(pair).includes(node));
    if (!only) return [{ key: 'warning.unlinked-node', args: { node } }];
    if (second) return [];
    const meant = nodes.find((other) => other !== node && isMisspelling(node, other));
    if (meant !== undefined) return [{ key: 'warning.similar-node', args: { node, meant } }];
    const hasTakenCost = hasCosts && !('cost' in only) && endsOf(only)[1] === node && /\D\d+$/.test(node);
    return hasTakenCost ? [{ key: 'warning.joined-node', args: { node } }] : [];
  });
}

export function networkWarnings(document: JsonObject, nodes: readonly NodeId[]): ProtocolWarning[] {
  const { links } = document;
  const pairs = itemsOf(objectIn(linksObject(links))['pairs'], []).map(([pair]) => pairObject(pair));
  const joined = nodes.filter((node) => /[，、；]/.test(node));
  const others = nodes.filter((node) => !/[，、；]/.test(node));
  const areListed = ['nodes', 'regions', 'parts'].some((key) => key in document);
  return [
    ...repeatedPairs(pairs),
    ...joined.map((node) => ({ key: 'warning.joined-node', args: { node } }) as const),
    ...(isList(links) && !areListed && nodes.length <= TYPED_NODES_MAX ? inventedNodes(pairs, others) : []),
  ];
}
