/** Editing on the stage: adds nodes and links, and edits their names and costs. */
import type { Selection } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { newLink, newNode } from '../../../workers/core/model/new-elements.ts';
import type { FieldTarget } from './name-field.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { StageContext } from './context.ts';
import type { Point } from '../layout/geometry.ts';

/**
 * Opens the field for a node's name or a link's cost.
 * @param coming a node or link that was just drawn, and is not in the scene yet
 */
export function openNameField(context: StageContext, target: Selection, coming?: FieldTarget): void {
  void importWithRetry(() => import('./name-field.ts')).then(({ openField }) => {
    if (!context.closed.aborted) openField(context, target, coming);
  });
}

/** Adds a node at a place of the stage (px). */
export function addNode(context: StageContext, at: Point): void {
  const { session, camera, sheet, scene } = context;
  // Reserve the position at once: a fast user adds the next node before the scene has this one.
  const node = newNode((id) => scene().node(id) !== undefined || sheet.positions.has(id));
  sheet.put([node.id, camera.unproject(at)]);
  camera.hold();
  const there = session.act({ kind: 'add-node', node });
  openNameField(context, { kind: 'node', id: node.id }, { at, value: node.label, there });
}

export function addLink(context: StageContext, from: NodeId, to: NodeId): void {
  const { session, scene, drawnLinks } = context;
  const [a, b] = [scene().node(from), scene().node(to)];
  if (!a || !b) return;
  const link = newLink((id) => scene().link(id) !== undefined || drawnLinks.has(id), from, to);
  drawnLinks.add(link.id);
  const at = { x: (a.box.x + b.box.x) / 2, y: (a.box.y + b.box.y) / 2 };
  const there = session.act({ kind: 'add-link', link });
  openNameField(context, { kind: 'link', id: link.id }, { at, value: String(link.directions[0].cost), there });
}

/** Begins a link from this node; the next chosen node is its other end. */
export function joinFrom(context: StageContext, from: NodeId): void {
  void importWithRetry(() => import('./link-by-keys.ts')).then(({ beginLink }) => beginLink(context, from));
}
