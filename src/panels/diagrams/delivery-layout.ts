/** Places the nodes of a delivery diagram in layers, by their distance from the sender. */
import type { DeliveryDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import type { Point } from '../../stage/layout/geometry.ts';
import type { Course } from './network.tsx';

export type Box = Point & { readonly width: number; readonly height: number };

/** Nodes that no link leads to stand in the last layer. */
export function layersOf(nodes: readonly NodeId[], links: readonly LinkSpec[]): NodeId[][] {
  const layers = [nodes.slice(0, 1)];
  for (;;) {
    const rest = nodes.filter((node) => !layers.flat().includes(node));
    const isLinked = (a: NodeId, b: NodeId) => links.some(({ ends }) => ends.includes(a) && ends.includes(b));
    const next = [...new Set(layers.at(-1)!.flatMap((from) => rest.filter((node) => isLinked(from, node))))];
    if (next.length === 0) return rest.length > 0 ? [...layers, rest] : layers;
    layers.push(next);
  }
}

export type Layout = {
  /** From left to right, which leaves room for queues; otherwise from the top down. */
  readonly isAcross: boolean;
  /** The nodes of a layer leave no room for words between them. */
  readonly isCrowded: boolean;
  readonly queueWidth: number;
  readonly boxOf: (node: NodeId) => Box;
  /** Where the queue before a node begins, and where the queues behind it end. */
  readonly entryOf: (node: NodeId) => number;
  readonly exitOf: (node: NodeId) => number;
  readonly courseOf: (link: LinkSpec) => Course;
};

const GAP = 14;

/** @param widthOf the width that a node's name needs */
export function layOut(
  diagram: DeliveryDiagram,
  links: readonly LinkSpec[],
  room: Box,
  widthOf: (node: NodeId) => number,
): Layout {
  const { nodes, outgoing = [] } = diagram;
  const layers = layersOf(
    nodes.map(({ node }) => node),
    links,
  );
  const hasQueue = (id: NodeId) => nodes.some(({ node, queue }) => node === id && queue);
  const hasQueues = nodes.some(({ queue }) => queue);
  const isAcross = room.width > 500 && (hasQueues || layers.length > (room.width > 900 ? 2 : 3));
  const queueWidth =
    isAcross && hasQueues ? Math.min(320, (room.width < 700 && outgoing.length > 0 ? 0.19 : 0.24) * room.width) : 0;
  const breadth = Math.max(...layers.map(({ length }) => length));
  const pitch = (isAcross ? room.height : Math.min(room.width, 200 * breadth)) / breadth;
  const side = Math.min(60, pitch - 8);
  const widest = isAcross ? Math.min(190, room.width / (layers.length + 3)) : Math.min(190, room.width - 16);
  const depthOf = (node: NodeId) => layers.findIndex((layer) => layer.includes(node));
  const boxOf = (node: NodeId): Box => {
    const layer = layers[depthOf(node)]!;
    const offset = (layer.indexOf(node) - (layer.length - 1) / 2) * pitch;
    // Links fan out from the middle one of three layers, which needs more room.
    const part = layers.length === 3 && depthOf(node) === 1 ? 0.44 : depthOf(node) / Math.max(1, layers.length - 1);
    const width = Math.max(
      side,
      Math.min(widthOf(node), widest, isAcross || layer.length === 1 ? Infinity : pitch - 8),
    );
    const size = { width, height: width === side ? side : Math.min(side, 54) };
    if (!isAcross) return { x: room.x + room.width / 2 + offset, y: room.y + 30 + part * (room.height - 112), ...size };
    const length = room.width - widest - 50 - queueWidth;
    const x = room.x + 20 + widest / 2 + part * length + (part === 1 ? queueWidth : 0);
    return { x, y: room.y + room.height / 2 + offset, ...size };
  };
  const queued = Math.max(0, ...nodes.filter(({ queue }) => queue).map(({ node }) => boxOf(node).width));
  const entryOf = (node: NodeId) => boxOf(node).x - queued / 2 - GAP - queueWidth;
  const exitOf = (node: NodeId) => boxOf(node).x + boxOf(node).width / 2 + queueWidth + GAP;
  const courseOf = ({ ends }: LinkSpec): Course => {
    const [from, to] = depthOf(ends[0]) <= depthOf(ends[1]) ? ends : [ends[1], ends[0]];
    const [a, b] = [boxOf(from), boxOf(to)];
    if (depthOf(from) === depthOf(to)) {
      const bend = isAcross ? { x: a.x + 90, y: (a.y + b.y) / 2 } : { x: (a.x + b.x) / 2, y: a.y + side + 50 };
      const [dx, dy] = isAcross ? [side / 3, 0] : [0, side / 3];
      return { from, start: { x: a.x + dx, y: a.y + dy }, end: { x: b.x + dx, y: b.y + dy }, bend };
    }
    if (!isAcross) return { from, start: { x: a.x, y: a.y + a.height / 2 }, end: { x: b.x, y: b.y - b.height / 2 } };
    const isQueued = outgoing.some((queue) => queue.from === from && queue.to === to);
    const start = isQueued ? { x: exitOf(from), y: b.y } : { x: a.x + a.width / 2, y: a.y };
    return { from, start, end: { x: hasQueue(to) ? entryOf(to) : b.x - b.width / 2, y: b.y } };
  };
  return { isAcross, isCrowded: pitch < 100, queueWidth, boxOf, entryOf, exitOf, courseOf };
}
