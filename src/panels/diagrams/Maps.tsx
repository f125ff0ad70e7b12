import { use, type ReactNode } from 'react';
import type { MapsDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Frame } from '../../run/state/types.ts';
import { between, type Point } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { Host, isUp } from './network.tsx';
import { useNow } from './now.ts';
import { Card, Label, Sheet, type DiagramProps } from './Sheet.tsx';

/** The size of one router's card, the gap between two, and the box of the middles of its nodes. */
const [WIDTH, HEIGHT, GAP] = [270, 250, 12];
const MAP = { left: 34, top: 62, width: 202, height: 124 };
/** A map of more links has no room for their costs, and one of more nodes none for their names. */
const [COSTS_MAX, NAMES_MAX] = [6, 7];

type Router = MapsDiagram['routers'][number];

/** Each router's own map, marked while it differs from the network. The mark names the destination whose route is shown. */
export function Maps({ diagram, view, width, height }: DiagramProps<MapsDiagram>): ReactNode {
  const { frame, awaited } = useNow();
  const to = awaited === 'prediction' ? undefined : view.mark?.toString();
  const routers = view.nodes?.flatMap((id) => diagram.routers.filter(({ node }) => node === id)) ?? diagram.routers;
  if (routers.length === 0) return null;
  const scaleWith = (columns: number): number =>
    Math.min(width / columns / WIDTH, height / Math.ceil(routers.length / columns) / HEIGHT);
  const columns = routers
    .map((_, at) => at + 1)
    .reduce((best, each) => (scaleWith(each) > scaleWith(best) ? each : best));
  const places = placeNodes(frame.nodes.map(({ spec }) => spec));
  return (
    <Sheet width={columns * (WIDTH + GAP)} height={Math.ceil(routers.length / columns) * (HEIGHT + GAP)}>
      {routers.map((router, at) => (
        <g
          key={router.node}
          transform={`translate(${(at % columns) * (WIDTH + GAP) + GAP / 2} ${Math.floor(at / columns) * (HEIGHT + GAP) + GAP / 2})`}
        >
          <RouterCard router={router} to={to}>
            <SmallMap router={router} frame={frame} places={places} />
          </RouterCard>
        </g>
      ))}
    </Sheet>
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
  const [text, names] = [useText(), use(NamesContext)];
  const { node, links, routes } = router;
  const isRunning = isUp(useNow(), node);
  const isOutdated = links.some(({ state }) => state !== 'right');
  const route = routes.find((each) => each.to === to);
  const key = route?.isStale ? 'old-route' : route?.via.join() === to ? 'direct-route' : 'route';
  const way = route ? text(`diagrams.${key}`, route, names) : text('diagrams.no-route', { to: to ?? '' }, names);
  return (
    <Host
      node={node}
      corner={{ x: WIDTH / 2, y: HEIGHT / 2 }}
      className={classes('routermap', { outdated: isOutdated })}
    >
      <Card x={WIDTH / 2} y={HEIGHT / 2} width={WIDTH} height={HEIGHT} />
      <Label
        x={14}
        y={24}
        size={22}
        room={WIDTH - (isOutdated ? 130 : 28)}
        className="bold start"
        text={text('diagrams.map', { node }, names)}
      />
      {isOutdated ? (
        <Label
          x={WIDTH - 14}
          y={24}
          size={22}
          room={100}
          className="warned bold end"
          text={text('diagrams.outdated')}
        />
      ) : null}
      {isRunning ? children : null}
      {isRunning && to !== undefined && to !== node ? (
        <Label
          x={WIDTH / 2}
          y={HEIGHT - 22}
          size={22}
          room={WIDTH - 16}
          className={route?.isStale ? 'warned bold' : ''}
          text={way}
        />
      ) : null}
    </Host>
  );
}

type MapProps = { readonly router: Router; readonly frame: Frame; readonly places: ReadonlyMap<string, Point> };

function SmallMap({ router, frame, places }: MapProps): ReactNode {
  const names = use(NamesContext);
  const hasNames = places.size <= NAMES_MAX;
  return (
    <>
      {router.links.map(({ link, cost, state }) => {
        const [a, b] = frame.links.find(({ spec }) => spec.id === link)?.spec.ends.map((end) => places.get(end)) ?? [];
        return a && b ? (
          <g key={link}>
            <path className="mapped" data-state={state} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
            {frame.links.length <= COSTS_MAX && state !== 'missing' ? (
              <Label {...between(a, b, 0.5)} size={20} className="quiet halo" text={String(cost)} />
            ) : null}
          </g>
        ) : null;
      })}
      {[...places].map(([node, { x, y }]) => (
        <g key={node} className={classes({ ownnode: node === router.node })}>
          <circle className="round" cx={x} cy={y} r={hasNames ? 18 : 7} />
          {hasNames ? <Label x={x} y={y} size={21} room={32} className="bold" text={names.node(node)} /> : null}
        </g>
      ))}
    </>
  );
}
