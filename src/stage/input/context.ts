import type { Frame, Selection, Session, Tool } from '../../run/state/types.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { Camera } from '../paint/camera.ts';
import type { Point } from '../layout/geometry.ts';
import type { Appearance } from '../scene/appearance.ts';
import type { Overlay } from '../paint/overlay.ts';
import type { PacketLayer } from '../paint/packets.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import type { Board } from '../gestures/board.ts';

/** The stage's interface for gestures and keys. */
export type StageContext = {
  readonly session: Session;
  readonly root: HTMLElement;
  /** Aborted when the stage unmounts. A listener that outlived it would keep the whole run in memory. */
  readonly closed: AbortSignal;
  readonly board: Board;
  readonly camera: Camera;
  readonly appearance: Appearance;
  readonly packets: PacketLayer;
  readonly over: Overlay;
  readonly scene: () => Scene;
  readonly frame: () => Frame | null;
  readonly tool: () => Tool;
  /** Applies an intervention. The cuts of the links in `opening` are animated. */
  readonly act: (intervention: Intervention, opening?: readonly LinkId[]) => void;
  /** Draws dragged nodes at positions of the layout. */
  readonly carryNodes: (homes: ReadonlyMap<NodeId, Point>) => void;
  /** Drops nodes at positions of the layout, and stores the positions in the session. */
  readonly moveNodes: (homes: ReadonlyMap<NodeId, Point>) => void;
  /** Restores the links that one action has cut, by the key of their group. */
  readonly heal: (group: string) => void;
  /** Adds a node at a place of the stage (px). */
  readonly addNode: (at: Point) => void;
  readonly addLink: (from: NodeId, to: NodeId) => void;
  /** Opens the field for a node's name or a link's cost. */
  readonly write: (target: Selection) => void;
  /** Begins a link from this node; the next chosen node is its other end. */
  readonly join: (from: NodeId) => void;
  /** Draws the held packet at the pointer's position. */
  readonly hold: (held: { readonly packet: PacketId; readonly at: Point } | null) => void;
  /** Moves the keyboard focus to a node, link or packet. */
  readonly focusOn: (target: Selection) => void;
  readonly focus: () => Selection | null;
  readonly fit: () => void;
  /** Fits the network if some of it is out of view. */
  readonly reveal: () => void;
  readonly fitTo: (nodes: readonly NodeMark[]) => void;
  /** Opens a target's context menu at a position on the stage (px). */
  readonly openMenu: (target: Selection | null, at: Point) => void;
};
