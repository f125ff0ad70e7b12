import type { ReactNode } from 'react';
import type { Opening, PacketInFlight, PartsByNode } from '../../../workers/service/contract.ts';
import { isWaiting, positionAt } from '../../../workers/core/model/packet.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { lookUp } from '../../../workers/core/util/names.ts';
import { GlyphShape } from '../../base/protocols/Glyph.tsx';
import { glyphOf, kindsIn, marksOf } from '../../base/protocols/appearance.ts';
import { pathOf, piece, type Size } from '../../stage/layout/geometry.ts';
import { choicesOf, laneRole } from '../../stage/lanes/choices.ts';
import { putLines } from '../../stage/lanes/mount-lanes.ts';
import { lanesOf } from '../../stage/lanes/lanes.ts';
import { lineOf } from '../../stage/lanes/lines.ts';
import { planTiers } from '../../stage/lanes/tiers.ts';
import { planLanes, type Ground } from '../../stage/lanes/plan.ts';
import { placeOfHop } from '../../stage/paint/packets.ts';
import { Scene, type NodeMark } from '../../stage/scene/scene.ts';
import type { LaneRole } from '../../stage/scene/lane-view.ts';
import { identity } from '../../stage/layout/transform.ts';
import { RegionAreas } from './RegionAreas.tsx';
import { plainNode } from '../../../workers/core/model/members.ts';

/** The layout of the lanes' columns in a card's thumbnail (px). */
const ground: Ground = {
  narrow: true,
  first: 34,
  firstBow: 0,
  second: 92,
  right: 26,
  boxWidth: 34,
  reach: 44,
  top: 34,
  bottom: 34,
};

/** A scenario's lanes; null where it has none. */
export function lanesOfScenario(scenario: Scenario, size: Size, parts: PartsByNode = {}): Scene | null {
  const kinds = kindsIn(scenario);
  const tiers = planTiers(scenario, kinds, size, 'thumbnail', (node) => lookUp(parts, node) ?? node);
  const plan = tiers ?? planLanes(kinds, scenario.topology.links, size, ground);
  if (!plan) return null;
  const scene = new Scene(scenario.topology.nodes, scenario.topology.links, plan.positions);
  for (const mark of scene.nodes) mark.kind = kinds.get(mark.spec.id) ?? plainNode;
  scene.lanes = lanesOf(plan);
  scene.detail = scene.lanes.scaled(1);
  scene.place(identity);
  return scene;
}

/** The drawing order: the last chosen lane comes on top. */
const roles: readonly (LaneRole | null)[] = [null, 'out', 'cand', 'pick'];

/** A thumbnail of lanes: the stage's columns without labels, and the lines in their state at the poster's moment. */
export function LaneThumbnail({
  scene,
  poster,
}: {
  readonly scene: Scene;
  readonly poster: Opening | undefined;
}): ReactNode {
  const nodes = poster?.nodes ?? [];
  const choices = choicesOf(nodes);
  const waiting = putLines(scene, { nodes, links: poster?.links ?? [] }, () => '');
  return (
    <svg viewBox="0 0 320 180" aria-hidden="true">
      <RegionAreas nodes={scene.nodes.map(({ spec: { id, region }, box }) => ({ id, region, box }))} />
      {roles.map((role) => (
        <g key={role} className={`ln ${role ?? ''}`}>
          <path
            className="net"
            d={scene.links
              .filter(({ spec, curve }) => !curve.around && laneRole(choices, spec.ends) === role)
              .map(({ curve, line }) => pathOf(line ? piece(curve, 0, line.until) : curve))
              .join('')}
          />
        </g>
      ))}
      {nodes.map((at) => {
        const own = waiting.get(at.spec.id)?.slots;
        const box = scene.node(at.spec.id)?.box;
        const line = at.up ? lineOf(at) : null;
        if (!own || !box || !line) return null;
        return line.waiting
          .slice(0, own.shown)
          .map((since, place) => (
            <rect
              key={`${at.spec.id} ${since} ${place}`}
              className="waiting"
              x={box.x + own.first - place * own.pitch}
              y={box.y - own.height / 2}
              width={own.width}
              height={own.height}
              rx="1.2"
            />
          ));
      })}
      {poster?.flights.map((packet) => (
        <Packet key={packet.packet} packet={packet} time={poster.time} scene={scene} />
      ))}
      {scene.nodes.map((mark) => (
        <Mark key={mark.spec.id} mark={mark} down={nodes.find(({ spec }) => spec.id === mark.spec.id)?.up === false} />
      ))}
    </svg>
  );
}

function Packet({
  packet: { flight, message, process },
  time,
  scene,
}: {
  readonly packet: PacketInFlight;
  readonly time: number;
  readonly scene: Scene;
}): ReactNode {
  const link = scene.link(flight.link);
  const { head } = positionAt(flight, time);
  if (!link || isWaiting(flight, time) || head >= 1) return null;
  const { x, y } = placeOfHop(link, flight.from, head, scene.glyphRadius);
  return (
    <g transform={`translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(.9)`}>
      <GlyphShape glyph={glyphOf(message, process)} marks={marksOf(message, process)} />
    </g>
  );
}

function Mark({ mark: { outline, box }, down }: { readonly mark: NodeMark; readonly down: boolean }): ReactNode {
  const { x, y, halfWidth, halfHeight } = box;
  const className = down ? 'rb down' : 'rb';
  if (outline === 'circle') return <circle className={className} cx={x} cy={y} r={halfWidth} />;
  if (outline === 'diamond') {
    return (
      <path
        className={className}
        d={`M${x} ${y - halfHeight}L${x + halfWidth} ${y} ${x} ${y + halfHeight} ${x - halfWidth} ${y}z`}
      />
    );
  }
  return (
    <rect
      className={className}
      x={x - halfWidth}
      y={y - halfHeight}
      width={2 * halfWidth}
      height={2 * halfHeight}
      rx={Math.min(5, halfHeight / 2)}
    />
  );
}
