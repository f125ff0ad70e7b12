import { useContext, type ReactNode } from 'react';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { Panel, PlacedKey } from '../../../../workers/core/model/presentation/panel.ts';
import { NamesContext } from '../../../base/i18n/names.ts';
import { useText } from '../../../base/i18n/text.ts';
import { KeyMark, shadeOf, type ServerShading } from './KeyMark.tsx';

type RingPanel = Extract<Panel, { kind: 'hash-ring' }>;

/** Half the drawing's size, the ring's radius, and the radius of the keys just outside it (px). */
const HALF = 136;
const RING = 92;
const KEYS = 106;

/** The number of rows of keys, the distance between rows (px), and between keys in a row (turns). */
const LEVELS = 4;
const ROW = 8.5;
const APART = 0.013;

/** Up to this many points are labelled. */
const NAMED_MAX = 24;

/** A hash ring: each arc's owner, and the keys at their hashes. A key belongs to the next point clockwise. */
export function HashRing({
  panel,
  shading,
}: {
  readonly panel: RingPanel;
  readonly shading: ServerShading;
}): ReactNode {
  const text = useText();
  const names = useContext(NamesContext);
  const { points, keys } = panel;
  const servers = [...new Set(points.map(({ node }) => node))];
  return (
    <figure aria-label={text('hash.ring', { points: points.length, keys: keys.length })}>
      <svg className="hashring" viewBox={`${-HALF} ${-HALF} ${2 * HALF} ${2 * HALF}`} aria-hidden="true">
        <circle className="rail" r={RING} />
        {servers.map((node) => (
          <path key={node} className={`arc ${shadeOf(shading, node)}`} d={arcsOf(points, node)} />
        ))}
        {points.length > NAMED_MAX
          ? null
          : points.map(({ at, node }) => <NamedPoint key={at} at={at} name={names.node(node)} />)}
        {levelsOf(keys).map(({ key, level }) => {
          const [x, y] = placeAt(key.at, KEYS + level * ROW);
          return <KeyMark key={key.key} placed={key} shading={shading} x={x} y={y} radius={3} />;
        })}
        <path className="top" d={`M0 ${-RING - 10}V${-RING + 10}`} />
      </svg>
    </figure>
  );
}

/** Stacks overlapping keys in rows, the first row nearest to the ring. */
function levelsOf(keys: readonly PlacedKey[]): readonly { readonly key: PlacedKey; readonly level: number }[] {
  const ends: number[] = [];
  return [...keys]
    .sort((a, b) => a.at - b.at)
    .map((key) => {
      const free = ends.findIndex((end) => key.at - end > APART);
      const level = Math.min(LEVELS - 1, free < 0 ? ends.length : free);
      ends[level] = key.at;
      return { key, level };
    });
}

/** The point on a circle at a fraction of a turn, clockwise from the top. */
function placeAt(turn: number, radius: number): readonly [x: number, y: number] {
  const angle = 2 * Math.PI * turn;
  return [round(radius * Math.sin(angle)), round(-radius * Math.cos(angle))];
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/** The path of a server's arcs, each from the previous point to the server's own. */
export function arcsOf(points: RingPanel['points'], node: NodeId): string {
  return points
    .map((point, index) => {
      if (point.node !== node) return '';
      const from = points.at(index - 1)!.at;
      const turn = (point.at - from + 1) % 1;
      // A single point owns the whole ring, and an SVG arc cannot end where it begins.
      if (points.length === 1) return `M0 ${-RING}A${RING} ${RING} 0 1 1 0 ${RING}A${RING} ${RING} 0 1 1 0 ${-RING}`;
      return `M${placeAt(from, RING).join(' ')}A${RING} ${RING} 0 ${turn > 0.5 ? 1 : 0} 1 ${placeAt(point.at, RING).join(' ')}`;
    })
    .join('');
}

function NamedPoint({ at, name }: { readonly at: number; readonly name: string }): ReactNode {
  const [x, y] = placeAt(at, RING - 20);
  return (
    <>
      <path className="point" d={`M${placeAt(at, RING - 9).join(' ')}L${placeAt(at, RING + 9).join(' ')}`} />
      <text className="pointname" x={x} y={y + 4}>
        {name}
      </text>
    </>
  );
}
