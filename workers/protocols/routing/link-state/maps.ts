/** Each router's map, which is the graph of its database, against the links that really work. */
import { stateless, type WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { MappedLink, MapsDiagram } from '../../../core/model/presentation/diagram.ts';
import type { NextHop } from '../../../core/model/protocol.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../../core/model/topology.ts';
import { tableGet } from '../../../core/util/table.ts';
import { DRAWN_MAX } from '../../shared/charts/diagrams.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { areaStatesOf } from './area-states.ts';
import { areaBetween, areasOf } from './areas.ts';
import { linkState } from './protocol.ts';
import { lsasOf, makeGraph } from './routes/spf.ts';
import type { Config, State } from './state.ts';

function mapLinks(state: State, config: Config, worldView: WorldView): readonly MappedLink[] {
  const lsas = areaStatesOf(state).map(({ database }) => lsasOf(database));
  const known = new Set(lsas.map(makeGraph).flatMap(({ links, exits }) => [...links, ...exits.values()]));
  const advertised = ({ id }: LinkSpec, end: NodeId): number | undefined =>
    lsas
      .flat()
      .find(({ origin }) => origin === end)
      ?.links.find(({ link }) => link === id)?.cost;
  // A router is told nothing of the links of other areas, or of those to nodes that are no routers.
  const isToBeKnown = ({ ends: [a, b] }: LinkSpec): boolean =>
    [a, b].every((end) => configOf(linkState, worldView, end)) &&
    (config.areas.length === 0 || areasOf(config, state.id).includes(areaBetween(config, a, b) ?? -1));
  return worldView.links.flatMap((spec): MappedLink[] => {
    const { id: link, ends, directions } = spec;
    const works = ends.every((end) => worldView.isLinkUsable(link, end));
    if (!known.has(link)) {
      return works && isToBeKnown(spec) ? [{ link, cost: directions[0].cost, state: 'missing' }] : [];
    }
    const costs = ends.map((end, at) => advertised(spec, end) ?? directions[at]!.cost);
    const other = costs.find(
      (cost, at) => cost !== directions[at]!.cost && !stateOf(linkState, worldView, ends[at]!)?.withdrawn,
    );
    return [{ link, cost: other ?? costs[0]!, state: works ? (other === undefined ? 'right' : 'other-cost') : 'gone' }];
  });
}

function mapOf(node: NodeId, config: Config, time: Nanoseconds, worldView: WorldView): MapsDiagram['routers'][number] {
  const state = stateOf(linkState, worldView, node);
  const links = state ? mapLinks(state, config, worldView) : [];
  const isMapped = ({ link }: NextHop): boolean => links.some((each) => each.link === link && each.state !== 'missing');
  const routes = worldView.nodes.flatMap((to) => {
    const route = tableGet(worldView.routes(node), to);
    return route
      ? [{ to, via: route.next.map((hop) => hop.node), cost: route.cost, isStale: !route.next.every(isMapped) }]
      : [];
  });
  const due = state?.spf.due ?? null;
  return { node, computesIn: due === null ? null : Math.max(0, due - worldView.ownTime(node, time)), links, routes };
}

export const routerMaps: ChartFold = {
  ...stateless,
  part: 'diagrams',
  read(_value, time, worldView) {
    if (worldView.nodes.length > DRAWN_MAX) return {};
    const routers = worldView.nodes.flatMap((node) => {
      const config = configOf(linkState, worldView, node);
      return config && !config.segments.includes(node) ? [mapOf(node, config, time, worldView)] : [];
    });
    return { diagrams: [{ kind: 'maps', updateKind: 'LinkStateUpdate', routers }] };
  },
};
