/** The network as it really is, for those who judge what the routers have found. */
import type { WorldView } from '../../../../core/model/invariant.ts';
import { tableGet } from '../../../../core/util/table.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import { realNetwork, type RealNetwork } from '../../real-network.ts';
import type { Edge } from '../../route-oracle.ts';
import { areaBetween, areasOf } from '../areas.ts';
import { linkState } from '../protocol.ts';
import type { Config, State } from '../state.ts';

/** What a router knows in one of its areas. */
export function stateIn(worldView: WorldView, node: NodeId, area: number): State {
  const state = stateOf(linkState, worldView, node)!;
  return state.beyond?.find((part) => part.area === area) ?? state;
}

/** The routers and what joins them: a shared segment joins each of its routers to each. */
function routerNetwork(worldView: WorldView): RealNetwork {
  const whole = realNetwork(worldView, 'link-state');
  const isRouter = whole.routers.map((node) => !stateOf(linkState, worldView, node)!.passive);
  if (!isRouter.includes(false)) return whole;
  const joined = whole.edges.flatMap((edge): Edge[] => {
    if (!isRouter[edge.from]) return [];
    if (isRouter[edge.to]) return [edge];
    return whole.edges
      .filter(({ from, to }) => from === edge.to && to !== edge.from)
      .map(({ to }) => ({ ...edge, to }));
  });
  return only({ routers: whole.routers, edges: joined }, (_node, index) => isRouter[index]!);
}

/** The part of a network that has only these routers. */
function only({ routers, edges }: RealNetwork, isIn: (node: NodeId, index: number) => boolean): RealNetwork {
  const kept = routers.filter(isIn);
  const numberOf = new Map(kept.map((node, index) => [node, index]));
  const inside = edges.flatMap((edge): Edge[] => {
    const [from, to] = [numberOf.get(routers[edge.from]!), numberOf.get(routers[edge.to]!)];
    return from === undefined || to === undefined ? [] : [{ ...edge, from, to }];
  });
  return { routers: kept, edges: inside };
}

function areaConfig(worldView: WorldView, node: NodeId | undefined): Pick<Config, 'areas'> {
  return node === undefined ? { areas: [] } : configOf(linkState, worldView, node)!;
}

/** Each area with its routers and links; `isOnly`: there is no other. */
export function areasIn(
  worldView: WorldView,
): readonly (RealNetwork & { readonly area: number; readonly isOnly: boolean })[] {
  const whole = routerNetwork(worldView);
  const config = areaConfig(worldView, whole.routers[0]);
  if (config.areas.length === 0) return [{ ...whole, area: 0, isOnly: true }];
  return config.areas.map((_members, area) => {
    const edges = whole.edges.filter(
      ({ from, to }) => areaBetween(config, whole.routers[from]!, whole.routers[to]!) === area,
    );
    return {
      ...only({ routers: whole.routers, edges }, (node) => areasOf(config, node).includes(area)),
      area,
      isOnly: false,
    };
  });
}

type BeyondFault = {
  readonly node: NodeId;
  readonly to: NodeId;
  readonly expected: number | null;
  readonly found: number | null;
};

/** To a router of another area it is as far as to the best border router, and from there on (16.2). */
export function faultBetweenAreas(worldView: WorldView): BeyondFault | null {
  const { routers } = routerNetwork(worldView);
  const config = areaConfig(worldView, routers[0]);
  if (config.areas.length === 0) return null;
  const costOf = (from: NodeId, to: NodeId): number => tableGet(worldView.routes(from), to)?.cost ?? Infinity;
  for (const node of routers) {
    const own = areasOf(config, node);
    // Border routers believe only the backbone, and go only over it.
    const { within } = stateIn(worldView, node, own[0]!);
    const borders = routers.filter((other) => areasOf(config, other).length > 1 && within && tableGet(within, other));
    for (const to of routers) {
      if (areaBetween(config, node, to) !== null) continue;
      const expected = Math.min(...borders.map((border) => tableGet(within!, border)!.cost + costOf(border, to)));
      const found = costOf(node, to);
      if (found !== expected) {
        return { node, to, expected: expected < Infinity ? expected : null, found: found < Infinity ? found : null };
      }
    }
  }
  return null;
}
