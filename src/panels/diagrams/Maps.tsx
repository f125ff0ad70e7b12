import { use, type ReactNode } from 'react';
import type { MapsDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import { positionAt, type Flight } from '../../../workers/core/model/packet.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { isObject } from '../../../workers/core/util/json.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { between, type Point } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { Host, isUp } from './network.tsx';
import { useNow } from './now.ts';
import { Card, Label, Sheet, type DiagramProps } from './Sheet.tsx';

/** The size of one router's card, the gap between two, and the box of the middles of its nodes. */
const [WIDTH, HEIGHT, GAP] = [270, 268, 12];
const MAP = { left: 34, top: 62, width: 202, height: 124 };
/** A map of more links has no room for their costs, and one of more nodes none for their names. */
const [COSTS_MAX, NAMES_MAX] = [6, 7];

type Router = MapsDiagram['routers'][number];

/** Each router's own map, marked while it differs from the network. The mark names the destination whose route is shown. */
export function Maps({ diagram, view, width, height }: DiagramProps<MapsDiagram>): ReactNode {
  const { frame, awaited } = useNow();
  const updates = frame.flights.flatMap(({ message, flight }) =>
    isObject(message) && message['kind'] === diagram.updateKind ? flight : [],
  );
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
          <RouterCard
            router={router}
            to={to}
            updates={updates.filter((flight) => flight.to === router.node)}
            places={places}
          />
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

type CardProps = {
  readonly router: Router;
  readonly to: string | undefined;
  /** The messages on their way to this router that may change its map. */
  readonly updates: readonly Flight[];
  readonly places: ReadonlyMap<string, Point>;
};

function RouterCard(props: CardProps): ReactNode {
  const [text, names, now] = [useText(), use(NamesContext), useNow()];
  const { node, links } = props.router;
  const isOutdated = links.some(({ state }) => state !== 'right');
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
        room={WIDTH - (isOutdated ? 130 : 28)}
        className="bold start"
        text={text('diagrams.map', { node }, names)}
      />
      {isOutdated ? (
        <Label x={WIDTH - 14} y={24} room={100} className="warned bold end" text={text('diagrams.outdated')} />
      ) : null}
      {isUp(now, node) ? (
        <>
          <SmallMap {...props} />
          <Foot {...props} />
        </>
      ) : null}
    </Host>
  );
}

/** The route, and what it waits for: an update, or the end of the wait before computing. */
function Foot({ router: { node, routes, computesIn }, to, updates }: CardProps): ReactNode {
  const [text, names, { awaited }] = [useText(), use(NamesContext), useNow()];
  const route = routes.find((each) => each.to === to);
  const key = route?.isStale ? 'old-route' : route?.via.join() === to ? 'direct-route' : 'route';
  const way = route ? text(`diagrams.${key}`, route, names) : text('diagrams.no-route', { to: to ?? '' }, names);
  const time = computesIn === null ? null : formatDuration(Math.ceil(computesIn / MILLISECOND) * MILLISECOND);
  const computes = computesIn === 0 ? 'diagrams.computes.now' : 'diagrams.computes';
  const waits = time === null || awaited === 'prediction' ? '' : text(computes, { time });
  const next = updates[0] ? text('diagrams.news', { from: updates[0].from }, names) : waits;
  const hasWay = to !== undefined && to !== node;
  const line = { x: WIDTH / 2, room: WIDTH - 16 };
  return (
    <>
      {hasWay ? <Label {...line} y={HEIGHT - 48} className={route?.isStale ? 'warned bold' : ''} text={way} /> : null}
      <Label {...line} y={HEIGHT - 20} className="term k-orange" text={next} />
    </>
  );
}

/** The first link of the route is drawn over the map, also where the map no longer has it. */
function SmallMap({ router, to, updates, places }: CardProps): ReactNode {
  const [names, { frame, time }] = [use(NamesContext), useNow()];
  const route = router.routes.find((each) => each.to === to);
  const own = places.get(router.node)!;
  const hasNames = places.size <= NAMES_MAX;
  return (
    <>
      {route?.via.map((node) => {
        const { x, y } = places.get(node) ?? own;
        return (
          <path
            key={node}
            className={classes('firsthop', { stale: route.isStale })}
            d={`M${own.x} ${own.y}L${x} ${y}`}
          />
        );
      })}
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
      {updates.map((flight, at) => {
        const { x, y } = between(places.get(flight.from) ?? own, own, positionAt(flight, time).head);
        return <circle key={at} className="filled ringed k-orange" cx={x} cy={y} r={12} />;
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
