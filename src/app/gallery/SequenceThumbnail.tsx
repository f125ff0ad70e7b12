import type { ReactNode } from 'react';
import type { PacketInFlight } from '../../../workers/service/contract.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { glyphOf } from '../../base/protocols/appearance.ts';

type Props = {
  readonly nodes: readonly NodeSpec[];
  readonly packets: readonly PacketInFlight[];
  readonly width: number;
  readonly height: number;
};

const MARGIN = 30;
const PACKETS_MAX = 60;

/** A small space–time diagram. Two nodes and a link look the same in every scenario, but their packets do not. */
export function SequenceThumbnail({ nodes, packets, width, height }: Props): ReactNode {
  const shown = packets.slice(0, PACKETS_MAX);
  const times = [...new Set(shown.flatMap(({ flight }) => [flight.transmitStart, flight.arrive]))].sort(
    (a, b) => a - b,
  );
  // Shorten pauses to the longest flight time, or all arrows would be vertical.
  const pauseMax = Math.max(1, ...shown.map(({ flight }) => flight.arrive - flight.transmitStart));
  const places = [0];
  for (const [at, time] of times.slice(1).entries()) places.push(places[at]! + Math.min(pauseMax, time - times[at]!));
  const xOf = (time: number): number =>
    Math.round(MARGIN / 2 + ((width - MARGIN) * places[times.indexOf(time)]!) / Math.max(1, places.at(-1)!));
  const yOf = (node: string): number =>
    MARGIN + ((height - 2 * MARGIN) * nodes.findIndex(({ id }) => id === node)) / (nodes.length - 1);
  return (
    <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true" className="sequence">
      <path className="net" d={nodes.map(({ id }) => `M${MARGIN / 2} ${yOf(id)}H${width - MARGIN / 2}`).join('')} />
      {nodes.map(({ id, label }, at) => (
        <text key={id} x={MARGIN / 2} y={yOf(id) + (at === nodes.length - 1 ? 17 : -8)}>
          {label}
        </text>
      ))}
      {shown.map(({ packet, flight, message, process }) => (
        <path
          key={packet}
          className={`arrow k-${glyphOf(message, process).hue}`}
          data-back={yOf(flight.to) < yOf(flight.from)}
          d={`M${xOf(flight.transmitStart)} ${yOf(flight.from)}L${xOf(flight.arrive)} ${yOf(flight.to)}`}
        />
      ))}
    </svg>
  );
}
