import { breakOff } from './adjacency.ts';
import { sendHello, sendHelloToAll } from './hello.ts';
import { neighbourOn, segmentOf, unheardNeighbour, withNeighbour, type Process } from '../neighbours.ts';
import { scheduleOrigination } from '../origination/router-lsa.ts';
import { isShared, interfaceDown, interfaceUp, segmentInterfaces, withSegment } from './segments.ts';
import type { Neighbour, State } from '../state.ts';

/** Handles interfaces that were added or removed, lost or regained carrier, or changed their cost. */
export function interfacesChanged(self: Process, state: State): State {
  const faces = self.links.filter((face) => !isShared(self, face));
  const gone = state.neighbours.filter(
    (neighbour) => !neighbour.shared && !faces.some((face) => face.link === neighbour.link),
  );
  let after = state;
  for (const neighbour of gone) after = breakOff(self, after, neighbour, 'Down');
  const onSegments = after.neighbours.filter(({ shared }) => shared);
  after = {
    ...after,
    neighbours: [
      ...faces.map((face) => neighbourOn(after, face.link) ?? { ...unheardNeighbour(face), carrier: false }),
      ...onSegments,
    ],
  };
  for (const face of faces) {
    const neighbour = neighbourOn(after, face.link)!;
    const next: Neighbour = { ...neighbour, carrier: face.up, cost: face.cost };
    if (neighbour.carrier && !face.up) {
      self.note('link-state.carrier-lost', { node: self.id, neighbour: neighbour.node });
      after = breakOff(self, after, { ...next, heard: null }, 'Down');
    } else if (!neighbour.carrier && face.up) {
      self.note('link-state.carrier-back', { node: self.id, neighbour: neighbour.node });
      sendHello(self, next);
      after = withNeighbour(after, next);
    } else if (neighbour.cost !== face.cost) {
      self.note('link-state.cost-changed', {
        node: self.id,
        neighbour: neighbour.node,
        was: neighbour.cost,
        cost: face.cost,
      });
      after = withNeighbour(after, next);
      if (next.phase === 'Full') after = scheduleOrigination(self, after, 0);
    }
  }
  return segmentsChanged(self, after);
}

/**
 * Handles changes of the interfaces to shared segments. Such an interface's link ends at a switch, so the link being up
 * does not mean that the routers behind the switch are reachable.
 */
function segmentsChanged(self: Process, state: State): State {
  let after = state;
  const faces = segmentInterfaces(self);
  for (const segment of state.segments ?? []) {
    if (!faces.some(({ link }) => link === segment.link)) after = interfaceDown(self, after, segment);
  }
  if (faces.length === 0 && !state.segments) return after;
  after = { ...after, segments: faces.map((face) => segmentOf(after, face.link) ?? face) };
  for (const { link, cost } of faces) {
    const segment = segmentOf(after, link)!;
    const isUp = self.links.some((face) => face.link === link && face.up);
    if (segment.part !== 'Down' && !isUp) {
      self.note('link-state.carrier-lost', { node: self.id, neighbour: segment.network });
      after = interfaceDown(self, after, segment);
    } else if (segment.part === 'Down' && isUp) {
      self.note('link-state.carrier-back', { node: self.id, neighbour: segment.network });
      after = interfaceUp(self, after, segment);
      sendHelloToAll(self, after, segmentOf(after, link)!);
    } else if (segment.cost !== cost) {
      self.note('link-state.cost-changed', { node: self.id, neighbour: segment.network, was: segment.cost, cost });
      after = scheduleOrigination(self, withSegment(after, { ...segment, cost }), 0);
    }
  }
  return after;
}
