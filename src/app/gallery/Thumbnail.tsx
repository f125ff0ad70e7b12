import { useEffect, useMemo, useState, type ReactNode } from 'react';
import type { NodeFrame, PacketInFlight } from '../../../workers/service/contract.ts';
import { isWaiting, positionAt } from '../../../workers/core/model/packet.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { GlyphShape } from '../../base/protocols/Glyph.tsx';
import { glyphOf, kindOf, marksOf, appearanceOf } from '../../base/protocols/appearance.ts';
import { drawLand } from '../../stage/paint/land.ts';
import { layOut, type Layout } from '../../stage/layout/layout.ts';
import { lanesOfScenario, LaneThumbnail } from './LaneThumbnail.tsx';
import { RegionAreas } from './RegionAreas.tsx';
import { looksAlike, type Poster } from './posters.ts';
import { resultThumbnail } from './ResultThumbnail.tsx';
import { SequenceThumbnail } from './SequenceThumbnail.tsx';
import { between, boundsOf, type Point } from '../../stage/layout/geometry.ts';
import { cutOf } from '../../run/frames/connection.ts';

/** The size of a thumbnail, and the margin around its network. */
const WIDTH = 320;
const HEIGHT = 180;
const MARGIN = 26;

/** From this number of nodes on, nodes are drawn as dots rather than as on the stage. */
const DOTS_FROM = 25;

/** At most this many of a log's last entries are drawn below its node, coloured by term. */
const ENTRIES_MAX = 4;
const termHues = ['k-violet', 'k-blue', 'k-orange', 'k-teal'];

type Fit = { readonly scale: number; readonly x: number; readonly y: number };
type PointOfNode = (node: string) => Point;

type Props = { readonly scenario: Scenario; readonly poster: Poster | undefined };

/** A gallery card's picture: the scenario's network, with a moment of its run once `poster` has loaded. */
export function Thumbnail({ scenario, poster }: Props): ReactNode {
  const { topology } = scenario;
  const parts = poster?.parts;
  const scene = useMemo(() => lanesOfScenario(scenario, { width: WIDTH, height: HEIGHT }, parts), [scenario, parts]);
  const result =
    poster?.result && looksAlike(scenario) && resultThumbnail(poster.result, { width: WIDTH, height: HEIGHT });
  if (result) return result;
  // A chain has no shape to show.
  const isChain = topology.links.length < topology.nodes.length && (!scene || topology.nodes.length === 2);
  if (poster?.packets?.length && isChain) {
    return <SequenceThumbnail nodes={topology.nodes} packets={poster.packets} width={WIDTH} height={HEIGHT} />;
  }
  return scene ? (
    <LaneThumbnail scene={scene} poster={poster} />
  ) : (
    <NetworkThumbnail scenario={scenario} poster={poster} />
  );
}

function NetworkThumbnail({ scenario, poster }: Props): ReactNode {
  const { nodes, links } = scenario.topology;
  const [layout, setLayout] = useState<Layout | null>(null);
  const [land, setLand] = useState('');
  useEffect(() => layOut(nodes, links, setLayout), [nodes, links]);
  useEffect(() => (layout?.places ? drawLand(layout.places, setLand) : undefined), [layout]);
  if (!layout) return <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true" />;
  const { scale, x, y } = fit(layout);
  const at: PointOfNode = (node) => {
    const point = layout.positions.get(node) ?? { x: 0, y: 0 };
    return { x: point.x * scale + x, y: point.y * scale + y };
  };
  const cuts = new Map(poster?.links.map(({ spec, state }) => [spec.id, cutOf(state)?.at]));
  const frames = new Map(poster?.nodes.map((node) => [node.spec.id, node]));
  const search = poster?.nodes.flatMap(({ processes }) => processes).find(({ view }) => view.search)?.view.search;
  const route = poster?.result?.route?.links ?? search?.ways.map(({ link }) => link);
  const discs = poster?.nodes.some(({ processes }) => discOf(processes)) ?? false;
  return (
    <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {land === '' ? null : <path className="land" d={land} transform={`translate(${x} ${y}) scale(${scale})`} />}
      <RegionAreas
        nodes={nodes.map(({ id, region }) => ({ id, region, box: { ...at(id), halfWidth: 10, halfHeight: 10 } }))}
      />
      <path className="net" d={links.map(({ id, ends }) => line(at(ends[0]), at(ends[1]), cuts.get(id))).join('')} />
      <path
        className="net route"
        d={links.flatMap(({ id, ends }) => (route?.includes(id) ? line(at(ends[0]), at(ends[1])) : [])).join('')}
      />
      <path
        className="crackline"
        d={links.map(({ id, ends }) => crack(at(ends[0]), at(ends[1]), cuts.get(id))).join('')}
      />
      {poster?.flights.map((packet) => (
        <Packet key={packet.packet} packet={packet} time={poster.time} at={at} />
      ))}
      {nodes.map((spec) => (
        <Node
          key={spec.id}
          spec={spec}
          frame={frames.get(spec.id)}
          at={at(spec.id)}
          as={nodes.length >= DOTS_FROM ? 'dot' : discs ? 'disc' : 'box'}
        />
      ))}
    </svg>
  );
}

/** The coordinates of the point at a fraction of the way from `a` to `b`. */
function along(a: Point, b: Point, fraction: number): string {
  const { x, y } = between(a, b, fraction);
  return `${round(x)} ${round(y)}`;
}

/** The SVG path of a link, with a gap where it is cut. */
function line(a: Point, b: Point, cut?: number): string {
  const piece = (from: number, to: number): string => `M${along(a, b, from)}L${along(a, b, to)}`;
  return cut === undefined ? piece(0, 1) : piece(0, Math.max(0, cut - 0.06)) + piece(Math.min(1, cut + 0.06), 1);
}

function crack(a: Point, b: Point, cut?: number): string {
  return cut === undefined ? '' : `M${along(a, b, cut)}m2-9l-5 6 6 6-5 6`;
}

function Packet({
  packet: { flight, message, process },
  time,
  at,
}: {
  readonly packet: PacketInFlight;
  readonly time: number;
  readonly at: PointOfNode;
}): ReactNode {
  const { head } = positionAt(flight, time);
  if (isWaiting(flight, time) || head >= 1) return null;
  const [from, to] = [at(flight.from), at(flight.to)];
  const glyph = glyphOf(message, process);
  const angle = glyph.shape === 'triangle' ? (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI : 0;
  return (
    <g transform={`translate(${along(from, to, head)}) rotate(${round(angle)}) scale(1.1)`}>
      <GlyphShape glyph={glyph} marks={marksOf(message, process)} />
    </g>
  );
}

type NodeProps = {
  readonly spec: NodeSpec;
  readonly frame: NodeFrame | undefined;
  readonly at: Point;
  readonly as: 'dot' | 'box' | 'disc';
};

/** A smaller version of the stage's node. Routers and the nodes of large networks have no labels. */
function Node({ spec, frame, at, as }: NodeProps): ReactNode {
  const [x, y] = [round(at.x), round(at.y)];
  const down = frame?.up === false;
  const shown = frame && discOf(frame.processes);
  if (as === 'dot') return <circle className="rb" cx={x} cy={y} r="3" />;
  // A crashed node has no view, so it is drawn in the same shape as the others.
  if (as === 'box' || (!shown && !down)) {
    return <rect className={down ? 'rb down' : 'rb'} x={x - 9} y={y - 7} width="18" height="14" rx="4" />;
  }
  return (
    <g className={`disc ${down ? 'down' : roleOf(shown)}`} transform={`translate(${x} ${y})`}>
      <circle r={shown && kindOf(shown)?.end ? 10 : 13} />
      <text y="3.6">{spec.label}</text>
      {shown?.view.strip?.terms.slice(-ENTRIES_MAX).map((term, entry) => (
        <rect key={entry} className={termHues[term % termHues.length]} x={7 * entry - 14} y="16" width="6" height="7" />
      ))}
    </g>
  );
}

type Shown = NodeFrame['processes'][number] | undefined;

function discOf(processes: NodeFrame['processes']): Shown {
  return processes.find((each) => kindOf(each)?.outline === 'disc' || kindOf(each)?.end);
}

function roleOf(shown: Shown): string {
  const appearance = shown?.view.role === undefined ? undefined : appearanceOf(shown.process)?.roles?.[shown.view.role];
  return appearance ? `role-${appearance.look} k-${appearance.hue}` : '';
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

function fit({ positions }: Layout): Fit {
  const { left, top, width, height } = boundsOf([...positions.values()]);
  const scale = Math.min((WIDTH - 2 * MARGIN) / Math.max(1, width), (HEIGHT - 2 * MARGIN) / Math.max(1, height));
  return { scale, x: WIDTH / 2 - (left + width / 2) * scale, y: HEIGHT / 2 - (top + height / 2) * scale };
}
