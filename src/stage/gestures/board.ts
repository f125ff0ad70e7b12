import { enclose, isNear, type Box, type Point } from '../../../workers/analysis/diagram/boxes.ts';
import type { Cut, NodeGroup } from '../../../workers/core/model/intervention.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { NodeAt, Session } from '../../run/state/types.ts';

/** A drawing whose items are selected and edited: the nodes of a network, or the parts of a system. */
export type Board = {
  readonly session: Session;
  readonly all: () => readonly string[];
  readonly selected: () => readonly string[];
  readonly select: (ids: readonly string[]) => void;
  readonly nodesOf: (ids: readonly string[]) => readonly NodeAt[];
  /** What an item stands for, if that is more than a node. */
  readonly targetOf?: (id: string) => NodeGroup;
  /** @returns a function that adds copies of the items, beside them or `at` a point, and selects the copies */
  readonly copy: (ids: readonly string[]) => (at?: Point) => void;
  readonly remove: (ids: readonly string[]) => void;
  readonly placeCuts: (links: readonly LinkId[], side: ReadonlySet<NodeId>) => readonly Cut[];
};

export const isOnStandby = ({ processes }: NodeAt): boolean => processes.some(({ view }) => view.isOnStandby);

export type Modifiers = Pick<MouseEvent, 'shiftKey' | 'ctrlKey' | 'metaKey'>;

export const extendsSelection = ({ shiftKey, ctrlKey, metaKey }: Modifiers): boolean => shiftKey || ctrlKey || metaKey;

export function clickItem({ selected, select }: Board, id: string, keys: Modifiers): void {
  if (!extendsSelection(keys)) select([id]);
  else select(selected().includes(id) ? selected().filter((each) => each !== id) : [...selected(), id]);
}

/** A drag, a key or a menu on a selected item means the whole selection. */
export function groupOf({ selected }: Board, id: string): readonly string[] {
  return selected().includes(id) ? selected() : [id];
}

/** The least distance between copies and other items (px). */
const COPY_GAP = 30;

/** The offset at which copies of `originals` have room as a group, the fewest steps from `at` or from the originals. */
export function findCopyOffset(originals: readonly Box[], all: readonly Box[], step: Point, at?: Point): Point {
  const group = enclose(originals);
  const start = at ? { x: at.x - group.x - group.width / 2, y: at.y - group.y - group.height / 2 } : { x: 0, y: 0 };
  for (let count = 0; ; count = count > 0 ? -count : 1 - count) {
    const by = { x: start.x + count * step.x, y: start.y + count * step.y };
    if (!all.some((box) => isNear(box, { ...group, x: group.x + by.x, y: group.y + by.y }, COPY_GAP))) return by;
  }
}
