/** Gives the nodes of a system the layers and the order that their parts have in its diagram. */
import { listCalls, placeInLayers } from '../../../workers/analysis/diagram/layout.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { listEnds, ownerOf, partsOf } from '../editor/system/document.ts';

export function orderTiers({ topology, source }: Scenario): readonly NodeSpec[] {
  const document = source?.document ?? {};
  const parts = [...partsOf(document)];
  const calls = parts.flatMap(([name, part]) => listCalls(name, (kind) => listEnds(part, kind)));
  const cards = placeInLayers({ parts: parts.map(([name]) => ({ name, count: 1, regions: [] })), regions: [], calls });
  const placed = topology.nodes.flatMap((node) => {
    const owner = ownerOf(document, node.id);
    return cards.filter(({ part }) => part === owner).map(({ x, y }) => ({ node: { ...node, column: x }, y }));
  });
  return placed.length < topology.nodes.length
    ? topology.nodes
    : placed.sort((a, b) => a.y - b.y).map(({ node }) => node);
}
