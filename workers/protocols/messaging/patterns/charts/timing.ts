/** The way of the first sender's newest message to its partner, with the parts of its delay. */
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { Crossing, TimingDiagram } from '../../../../core/model/presentation/diagram.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { delayOver, idleDelays, PACKET_EVENTS } from '../../../shared/charts/crossings.ts';
import type { Config } from '../state.ts';
import { extendLadder } from './ladder.ts';
import { commonConfig } from './sums.ts';

function diagramOf(all: readonly Crossing[], time: Nanoseconds, config: Config, worldView: WorldView): TimingDiagram {
  const [sender, receiver] = [config.senders[0]!, config.receivers[0]!];
  const own = all.filter(({ from, isAnswer }) => from === sender && !isAnswer);
  const first = own.findLast(({ leaves }) => leaves <= time) ?? own[0];
  const hops = all.filter(({ packet }) => packet === first?.packet);
  const path = [...new Set([sender, ...hops.map(({ to }) => to), receiver])];
  const { bytes, queuedAt: from } = first ?? { bytes: config.bytes, queuedAt: time };
  const spans = idleDelays(worldView, path, bytes);
  const sent = { bytes, packets: 1, packetBytes: bytes, sentAt: from };
  const roleOf = (node: string) => (node === sender ? 'sender' : node === receiver ? 'receiver' : 'router');
  return {
    kind: 'timing',
    nodes: path.map((node, at) => ({ node, role: `patterns.role.${roleOf(node)}`, span: spans[at]! })),
    from,
    crossings: hops,
    delays: hops.flatMap((hop, at) => (hop.isLost ? [] : delayOver(hops.slice(0, at + 1), sent, worldView))),
  };
}

export const patternsTiming: ChartFold<Crossing[]> = {
  part: 'diagrams',
  on: PACKET_EVENTS,
  initial: [],
  copy: (crossings) => [...crossings],
  step(crossings, event, worldView) {
    if (commonConfig(worldView)?.pattern === 'point-to-point') extendLadder(crossings, event);
    return crossings;
  },
  read(crossings, time, worldView) {
    const config = commonConfig(worldView);
    const hasPair = config?.pattern === 'point-to-point' && config.senders.length > 0 && config.receivers.length > 0;
    return hasPair ? { diagrams: [diagramOf(crossings, time, config, worldView)] } : {};
  },
};
