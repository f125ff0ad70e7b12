/** The true topology, against which the checks compare the routers' routes. */
import type { NoteArgs } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import { splitNames } from '../../../../core/util/names.ts';
import { tableGet } from '../../../../core/util/table.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import { realNetwork, type RealNetwork } from '../../real-network.ts';
import { RouteOracle, type Edge } from '../../route-oracle.ts';
import { MAX_LINK_METRIC } from '../constants.ts';
import { linkState } from '../protocol.ts';
import { haveSameTimers } from '../settings.ts';
import type { State } from '../state.ts';

/** A router's state in one of its areas. */
export function stateIn(worldView: WorldView, node: NodeId, area: number): State {
  const state = stateOf(linkState, worldView, node)!;
  return state.beyond?.find((part) => part.area === area) ?? state;
}

/** The network of routers alone: a shared segment is replaced by links between all pairs of its routers. */
function routerNetwork(worldView: WorldView, whole: RealNetwork): RealNetwork {
  const isRouter = whole.routers.map((node) => !configOf(linkState, worldView, node)!.segments.includes(node));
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

/** Removes the links between routers whose hello or dead intervals differ, since they never become neighbours. */
function adjacent(worldView: WorldView, { routers, edges }: RealNetwork): RealNetwork {
  const configs = routers.map((node) => configOf(linkState, worldView, node)!);
  return { routers, edges: edges.filter(({ from, to }) => haveSameTimers(configs[from]!, configs[to]!)) };
}

/** The subgraph of the routers for which `isIn` is true. */
function only({ routers, edges }: RealNetwork, isIn: (node: NodeId, index: number) => boolean): RealNetwork {
  const kept = routers.filter(isIn);
  const numberOf = new Map(kept.map((node, index) => [node, index]));
  const inside = edges.flatMap((edge): Edge[] => {
    const [from, to] = [numberOf.get(routers[edge.from]!), numberOf.get(routers[edge.to]!)];
    return from === undefined || to === undefined ? [] : [{ ...edge, from, to }];
  });
  return { routers: kept, edges: inside };
}

/** An area's part of the network. `isOnly`: the network is not divided into areas. */
type Area = RealNetwork & { readonly area: number; readonly isOnly: boolean };

/** Each area with its routers and links. A link lies in the first area that has both of its ends. */
export function areasIn(worldView: WorldView): readonly Area[] {
  const whole = realNetwork(worldView, 'link-state');
  const [first] = whole.routers;
  const listed = first === undefined ? [] : configOf(linkState, worldView, first)!.areas;
  if (listed.length === 0) return [{ ...adjacent(worldView, routerNetwork(worldView, whole)), area: 0, isOnly: true }];
  const members = listed.map((names) => new Set(splitNames(names)));
  for (const node of whole.routers) if (!members.some((area) => area.has(node))) members[0]!.add(node);
  const areaOf = ({ from, to }: Edge): number =>
    members.findIndex((area) => area.has(whole.routers[from]!) && area.has(whole.routers[to]!));
  return members.map((nodes, area) => {
    const edges = whole.edges.filter((edge) => areaOf(edge) === area);
    const network = only({ routers: whole.routers, edges }, (node) => nodes.has(node));
    return { ...adjacent(worldView, routerNetwork(worldView, network)), area, isOnly: false };
  });
}

/**
 * The reference shortest paths of an area, computed from the true topology. A router that is withdrawn for maintenance
 * gives its links the highest cost.
 */
export function oracleOf(worldView: WorldView, { routers, edges }: RealNetwork): RouteOracle {
  const isWithdrawn = routers.map((node) => stateOf(linkState, worldView, node)!.withdrawn);
  const told = edges.map((edge) => (isWithdrawn[edge.from] ? { ...edge, cost: MAX_LINK_METRIC } : edge));
  return new RouteOracle(routers.length, told);
}

type Distance = (from: NodeId, to: NodeId) => number;

function distanceIn(worldView: WorldView, area: Area): Distance {
  const oracle = oracleOf(worldView, area);
  const indexOf = new Map(area.routers.map((node, index) => [node, index]));
  return (from, to) =>
    indexOf.has(from) && indexOf.has(to) ? oracle.distance(indexOf.get(from)!, indexOf.get(to)!) : Infinity;
}

/**
 * The correct cost of the route between any two routers (RFC 2328, 16.2). An intra-area path is always preferred. An
 * inter-area path goes to a border router, over the backbone to a second border router if necessary, and from there
 * through one area to the destination.
 */
function expectedCosts(worldView: WorldView, areas: readonly Area[]): Distance {
  const distances = areas.map((area) => distanceIn(worldView, area));
  const memberships = areas.flatMap(({ routers }) => routers);
  const borders = [...new Set(memberships.filter((node, at) => memberships.indexOf(node) !== at))];
  const intraArea: Distance = (from, to) => Math.min(...distances.map((distance) => distance(from, to)));
  const orViaBorder =
    (toBorder: Distance, onwards: Distance): Distance =>
    (from, to) => {
      const direct = intraArea(from, to);
      if (direct < Infinity) return direct;
      const reached = borders.filter((border) => toBorder(from, border) < Infinity);
      return Math.min(...reached.map((border) => toBorder(from, border) + onwards(border, to)));
    };
  const overBackbone = orViaBorder(distances[0]!, intraArea);
  const fromOtherArea = orViaBorder(intraArea, overBackbone);
  const trustsBackboneOnly = new Set([...borders, ...areas[0]!.routers]);
  return (from, to) => (trustsBackboneOnly.has(from) ? overBackbone : fromOtherArea)(from, to);
}

/**
 * Compares the route of every pair of routers with the cost that OSPF's area rules prescribe.
 * @returns the first mismatch, or null
 */
export function faultBetweenAreas(worldView: WorldView, areas: readonly Area[]): NoteArgs | null {
  if (areas[0]!.isOnly) return null;
  const expectedCost = expectedCosts(worldView, areas);
  const routers = new Set(areas.flatMap((area) => area.routers));
  for (const node of routers) {
    for (const to of worldView.nodes) {
      if (to === node) continue;
      const cost = expectedCost(node, to);
      const expected = cost < Infinity ? cost : null;
      const found = tableGet(worldView.routes(node), to)?.cost ?? null;
      if (found !== expected) return { node, to, expected, found };
    }
  }
  return null;
}
