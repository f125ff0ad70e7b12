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

/** A space–time diagram in small. Two nodes and a link look the same in every scenario, but their packets do not. */
export function SequenceThumbnail({ nodes, packets, width, height }: Props): ReactNode {
  const from = Math.min(...packets.map(({ flight }) => flight.transmitStart));
  const until = Math.max(from + 1, ...packets.map(({ flight }) => flight.arrive));
  const xOf = (time: number): number => Math.round(MARGIN / 2 + ((width - MARGIN) * (time - from)) / (until - from));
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
      {packets.map(({ packet, flight, message, process }) => (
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
