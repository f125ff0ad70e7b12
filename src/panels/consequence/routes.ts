/** The styles of a route's links after a fault, and the badge's text for broken routes. Pure. */
import type { Path, Rerouting, RouteStory } from '../../../workers/core/model/consequence.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Panel } from '../../../workers/core/model/presentation/panel.ts';
import type { LinkId, LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';
import type { Frame } from '../../run/state/types.ts';

/** `broken`: at or beyond the place where the route fails. `old`: no longer part of the route. */
export type RouteLook = 'taken' | 'broken' | 'old';

/** The parts of a frame that this module reads. */
type Network = {
  readonly nodes: readonly { readonly spec: { readonly id: NodeId }; readonly up: boolean }[];
  readonly links: readonly {
    readonly spec: Pick<LinkSpec, 'id' | 'ends'>;
    readonly state: Pick<Frame['links'][number]['state'], 'cut'>;
  }[];
};
type Panels = { readonly panels: readonly { readonly panels: readonly Panel[] }[] };

/**
 * The subset of these links that packets from `root` reach and cross completely.
 * @param distances from the root: among paths of equal cost, a packet never turns back to a nearer node
 */
function findReached(
  root: NodeId,
  used: readonly LinkId[],
  { nodes, links }: Network,
  distances?: ReadonlyMap<NodeId, number>,
): ReadonlySet<LinkId> {
  const down = new Set(nodes.flatMap(({ spec, up }) => (up ? [] : [spec.id])));
  const wanted = new Set(used);
  const exits = new Map<NodeId, { readonly link: LinkId; readonly to: NodeId }[]>();
  for (const { spec, state } of links.filter((link) => wanted.has(link.spec.id))) {
    for (const side of [0, 1] as const) {
      const [from, to] = [spec.ends[side], spec.ends[1 - side]!];
      const isBack = (distances?.get(to) ?? Infinity) < (distances?.get(from) ?? 0);
      if (state.cut[side] === null && !down.has(to) && !isBack) {
        exits.set(from, [...(exits.get(from) ?? []), { link: spec.id, to }]);
      }
    }
  }
  const [reached, crossed] = [new Set([root]), new Set<LinkId>()];
  for (const node of reached) {
    for (const { link, to } of exits.get(node) ?? []) {
      reached.add(to);
      crossed.add(link);
    }
  }
  return crossed;
}

/** The links of a router's tree that lie at or beyond a failure of which it does not know yet. */
export function brokenTreeLinks({ panels, ...network }: Network & Panels): readonly LinkId[] {
  const tree = panels.flatMap((each) => each.panels).find((panel) => panel.kind === 'tree');
  if (!tree) return [];
  const distances = new Map(tree.settled.map(({ node, distance }) => [node, distance]));
  const reached = findReached(tree.root, tree.links, network, distances);
  return tree.links.filter((link) => !reached.has(link));
}

/** A route that gets no new path is drawn as broken only until the routers at the failure have noticed it. */
export function routeLooks(
  story: RouteStory,
  neighbours: Rerouting['neighbours'],
  event: number,
  network: Network,
): ReadonlyMap<LinkId, RouteLook> {
  const past = story.paths.filter((each) => each.event <= event);
  const last: Path | null = past.findLast(({ path }) => path)?.path ?? story.before;
  const isSevered = story.paths.at(-1)?.path === null && past.length === story.paths.length;
  const isGivenUp = isSevered && neighbours.every(({ noticesAt }) => event >= (noticesAt ?? Infinity));
  const links = isGivenUp ? [] : (last?.links ?? []);
  const reached = findReached(story.from, links, network);
  return new Map([
    ...(story.before?.links ?? []).map((link) => [link, 'old'] as const),
    ...links.map((link) => [link, reached.has(link) ? 'taken' : 'broken'] as const),
  ]);
}

/** The maximum number of routers named; more are only counted. */
const NAMED_MAX = 3;

/** The badge for the routing problem at an event; null if there is none. */
export function routingBadge(rerouting: Rerouting, action: Intervention, event: number): Sentence | null {
  const { neighbours, breaks } = rerouting;
  const nodes = neighbours.flatMap(({ node, noticesAt }) => (event < (noticesAt ?? Infinity) ? [node] : []));
  const present = breaks.filter(({ from, to }) => from <= event && event < (to ?? Infinity));
  if (present.length === 0) return null;
  const isMending = present.some(({ to }) => to !== null);
  if (nodes.length === 0) return { key: isMending ? 'consequence.still-broken' : 'consequence.severed-now', args: {} };
  if (nodes.length > NAMED_MAX) return { key: 'consequence.unnoticed.many', args: { count: nodes.length } };
  const fault = 'node' in action ? 'crash' : 'cut';
  return nodes.length === 2
    ? { key: `consequence.unnoticed.${fault}.both`, args: { a: nodes[0]!, b: nodes[1]! } }
    : { key: `consequence.unnoticed.${fault}`, args: { nodes } };
}
