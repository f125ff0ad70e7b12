import type { GeographicPosition, NodeId } from '../../../workers/core/model/topology.ts';
import type { Session } from '../../run/state/types.ts';
import type { Point } from '../layout/geometry.ts';
import type { LaneLayout } from './lane-view.ts';

/** Where the nodes of one run are drawn. Positions belong to the page: they never change a run. */
export type Sheet = {
  readonly positions: Map<NodeId, Point>;
  /** The geographic positions that the map was fitted to; null without a map. */
  places: readonly GeographicPosition[] | null;
  /** The vertical stretch factor of the map. */
  stretch: number;
  /** The lanes laid out for a stage. They follow its size until the user moves a node. */
  lanes: LaneLayout | null;
  moved: boolean;
  /** The layout has been given the proportions of a stage. */
  fillsStage: boolean;
  /** Moves nodes back to the user's positions after a layout. */
  restore(): void;
  /**
   * Moves a node during a drag. The session is not updated, since that would notify all of its subscribers on every
   * pointer move.
   */
  carry(node: NodeId, place: Point): void;
  /** Moves nodes to positions that the user has chosen. */
  put(...places: readonly (readonly [NodeId, Point])[]): void;
};

const sheets = new WeakMap<Session, Sheet>();

/** A run's sheet, shared by all its branches and kept across remounts. The session stores the user's positions. */
export function sheetOf(session: Session): Sheet {
  const before = sheets.get(session);
  if (before) return before;
  const { store } = session;
  const positions = new Map<NodeId, Point>();
  const sheet: Sheet = {
    positions,
    places: null,
    stretch: 1,
    lanes: null,
    fillsStage: false,
    moved: Object.keys(store.getState().positions).length > 0,
    restore() {
      for (const [node, [x, y]] of Object.entries(store.getState().positions)) positions.set(node, { x, y });
    },
    carry(node, place) {
      positions.set(node, place);
      sheet.moved = true;
    },
    put(...places) {
      for (const [node, place] of places) sheet.carry(node, place);
      // Lanes and regions are laid out for a stage's size, so moving one node pins all of them.
      const placed = sheet.lanes || sheet.fillsStage ? [...positions] : places;
      store.setState((state) => ({
        positions: {
          ...state.positions,
          ...Object.fromEntries(placed.map(([id, { x, y }]) => [id, [rounded(x), rounded(y)]])),
        },
      }));
    },
  };
  sheets.set(session, sheet);
  return sheet;
}

/** Whole units are precise enough, and keep share links short. */
function rounded(coordinate: number): number {
  return Math.round(coordinate * 10) / 10;
}
