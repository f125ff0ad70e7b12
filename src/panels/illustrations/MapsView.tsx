import { useContext, type ReactNode } from 'react';
import type { RouterMaps } from '../../../workers/core/model/presentation/illustration.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Frame } from '../../run/state/types.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { between, type Point } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { Card, Cross, Label, Picture, type IllustrationProps } from './parts.tsx';

/** The size of one router's card, the gap between two, and the box of the middles of its nodes. */
const [WIDTH, HEIGHT, GAP] = [270, 250, 12];
const MAP = { left: 34, top: 62, width: 202, height: 124 };
/** A map of more links has no room for their costs, and one of more nodes none for their names. */
const [COSTS_MAX, NAMES_MAX] = [6, 7];

type Router = RouterMaps['routers'][number];

/** Each router's own map, marked while it differs from the network. The mark names the destination whose route is shown. */
export function MapsView({ shown, session, view, width, height }: IllustrationProps<RouterMaps>): ReactNode {
  const frame = useFrame(session);
  const routers = view.nodes?.flatMap((id) => shown.routers.filter(({ node }) => node === id)) ?? shown.routers;
  if (!frame || routers.length === 0) return null;
  const scaleWith = (columns: number): number =>
    Math.min(width / columns / WIDTH, height / Math.ceil(routers.length / columns) / HEIGHT);
  const columns = routers
    .map((_, at) => at + 1)
    .reduce((best, each) => (scaleWith(each) > scaleWith(best) ? each : best));
  const places = placeNodes(frame.nodes.map(({ spec }) => spec));
  return (
    <Picture width={columns * (WIDTH + GAP)} height={Math.ceil(routers.length / columns) * (HEIGHT + GAP)}>
      {routers.map((router, at) => (
        <g
          key={router.node}
          transform={`translate(${(at % columns) * (WIDTH + GAP) + GAP / 2} ${Math.floor(at / columns) * (HEIGHT + GAP) + GAP / 2})`}
        >
          <RouterCard router={router} to={view.mark?.toString()}>
            <SmallMap router={router} frame={frame} places={places} />
          </RouterCard>
        </g>
      ))}
    </Picture>
  );
}

/** The nodes as the scenario places them, or else in a circle, stretched to fill a map. */
function placeNodes(nodes: readonly NodeSpec[]): ReadonlyMap<string, Point> {
  const given = nodes.flatMap(
    ({ drawn, position }) => drawn ?? (position ? { x: position.longitude, y: -position.latitude } : []),
  );
  const angleOf = (at: number): number => (2 * Math.PI * at) / nodes.length;
  const points =
    given.length === nodes.length
      ? given
      : nodes.map((_, at) => ({ x: Math.sin(angleOf(at)), y: -Math.cos(angleOf(at)) }));
  const share = (axis: keyof Point, at: number): number => {
    const [least, most] = [Math.min, Math.max].map((end) => end(...points.map((point) => point[axis]))) as [
      number,
      number,
    ];
    return most - least < 1e-9 ? 0.5 : (points[at]![axis] - least) / (most - least);
  };
  return new Map(
    nodes.map(({ id }, at) => [
      id,
      { x: MAP.left + MAP.width * share('x', at), y: MAP.top + MAP.height * share('y', at) },
    ]),
  );
}

type CardProps = { readonly router: Router; readonly to: string | undefined; readonly children: ReactNode };

function RouterCard({ router, to, children }: CardProps): ReactNode {
  const [text, names] = [useText(), useContext(NamesContext)];
  const { node, isUp, links, routes } = router;
  const isOutdated = links.some(({ state }) => state !== 'right');
  const route = routes.find((each) => each.to === to);
  const key = route?.isStale ? 'old-route' : route?.via.join() === to ? 'direct-route' : 'route';
  const way = route
    ? text(`illustration.${key}`, route, names)
    : text('illustration.no-route', { to: to ?? '' }, names);
  return (
    <g className={classes('routermap', { outdated: isOutdated, stopped: !isUp })}>
      <Card x={WIDTH / 2} y={HEIGHT / 2} width={WIDTH} height={HEIGHT} />
      <Label x={14} y={24} size={22} anchor="start" room={WIDTH - (isOutdated ? 130 : 28)} className="bold">
        {text('illustration.map', { node }, names)}
      </Label>
      {isOutdated ? (
        <Label x={WIDTH - 14} y={24} size={22} anchor="end" room={100} className="warned bold">
          {text('illustration.outdated')}
        </Label>
      ) : null}
      {isUp ? children : <Cross x={WIDTH / 2} y={HEIGHT / 2} />}
      {isUp && to !== undefined && to !== node ? (
        <Label
          x={WIDTH / 2}
          y={HEIGHT - 22}
          size={22}
          room={WIDTH - 16}
          className={route?.isStale ? 'warned bold' : ''}
        >
          {way}
        </Label>
      ) : null}
    </g>
  );
}

type MapProps = { readonly router: Router; readonly frame: Frame; readonly places: ReadonlyMap<string, Point> };

function SmallMap({ router, frame, places }: MapProps): ReactNode {
  const names = useContext(NamesContext);
  const hasNames = places.size <= NAMES_MAX;
  return (
    <>
      {router.links.map(({ link, cost, state }) => {
        const [a, b] = frame.links.find(({ spec }) => spec.id === link)?.spec.ends.map((end) => places.get(end)) ?? [];
        return a && b ? (
          <g key={link}>
            <path className="mapped" data-state={state} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
            {frame.links.length <= COSTS_MAX && state !== 'missing' ? (
              <Label {...between(a, b, 0.5)} size={20} className="faint haloed">
                {String(cost)}
              </Label>
            ) : null}
          </g>
        ) : null;
      })}
      {[...places].map(([node, { x, y }]) => (
        <g key={node} className={classes({ ownnode: node === router.node })}>
          <circle className="round" cx={x} cy={y} r={hasNames ? 18 : 7} />
          {hasNames ? (
            <Label x={x} y={y} size={21} room={32} className="bold">
              {names.node(node)}
            </Label>
          ) : null}
        </g>
      ))}
    </>
  );
}
