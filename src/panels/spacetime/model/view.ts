/**
 * Computes the diagram's view at a playhead, from the tape and the visible span. Unchanged parts keep their identity.
 */
import type { BranchInfo, EventChunk } from '../../../../workers/service/contract.ts';
import { isSameSequence } from '../../../../workers/core/util/counts.ts';
import { findBranch } from '../../../run/state/branches.ts';
import type { Frame, Session } from '../../../run/state/types.ts';
import { extentOf, valueOf, type AxisKind, type Extent, type Span } from '../../timeline/axis.ts';
import { drawerWindow } from '../../timeline/drawer-window.ts';
import { ARROWS_MAX, arrowsInView } from './arrows.ts';
import { around, firstLength, followed } from './camera.ts';
import { stretchOfChain, type Chain } from './chain.ts';
import { orderLanes, type LaneOrder } from './lanes.ts';
import type { Arrow } from './piece.ts';
import { piecesOf } from './pieces.ts';
import { planOf, type Plan, type PlanInput } from './plan.ts';
import { clusterHistoryOf, type ClusterHistory } from './cluster-history.ts';

export type DiagramLayout = Pick<PlanInput, 'vertical' | 'width' | 'height' | 'gutter'>;

export type View = {
  readonly kind: AxisKind;
  readonly plan: Plan;
  readonly chain: Chain;
  readonly story: ClusterHistory;
  readonly arrows: readonly Arrow[];
  /** Changes whenever the static drawing must be repainted. The playhead does not affect it. */
  readonly paper: number;
  /** The part of the visible window for which the tape is loaded; null if none. */
  readonly known: Span | null;
};

type Inputs = readonly unknown[];

/** Memoises the last value while the inputs are identical. */
export function remembered<Value>(): (inputs: Inputs, make: () => Value) => Value {
  let last: { readonly inputs: Inputs; readonly value: Value } | null = null;
  return (inputs, make) => {
    if (last && isSameSequence(last.inputs, inputs)) return last.value;
    last = { inputs, value: make() };
    return last.value;
  };
}

export class Viewer {
  /** How far the lifelines are scrolled (px). */
  scroll = 0;
  private readonly session: Session;
  /** The length of the axis (px). */
  private room = 1000;
  /** Whether there are too many arrows to draw individually. The view then scrolls in larger steps. */
  private crowded = false;
  private camera: { readonly kind: AxisKind; readonly span: Span } | null = null;
  /** The playhead's position when last followed. While it is unchanged, the user's own panning is kept. */
  private seen: number | null = null;
  private paper = 0;
  private papers: Inputs = [];
  private order: {
    readonly branch: BranchInfo | undefined;
    readonly network: string;
    readonly seen: Inputs;
    readonly value: LaneOrder;
  } | null = null;
  private readonly story = remembered<ClusterHistory>();
  private readonly plan = remembered<Plan>();
  private readonly arrows = remembered<readonly Arrow[]>();

  constructor(session: Session) {
    this.session = session;
  }

  get kind(): AxisKind {
    return this.session.store.getState().speed === 'even' ? 'events' : 'time';
  }

  extent(): Extent {
    const { index, info } = this.session.store.getState();
    const extent = extentOf(this.kind, index, info.scenario.horizon);
    return { known: extent.known, end: Math.max(extent.end, valueOf(this.kind, this.session.player.playhead)) };
  }

  /** The visible span. */
  span(): Span {
    const { kind } = this;
    const value = valueOf(kind, this.session.player.playhead);
    const extent = this.extent();
    if (this.camera?.kind !== kind) {
      const length =
        drawerWindow(this.session).getState().lengths[kind] ??
        firstLength(kind, this.session.store.getState().info.scenario, this.room);
      this.camera = { kind, span: around(value, Math.min(length, extent.end), extent) };
    } else if (value !== this.seen) {
      this.camera = { kind, span: followed(this.camera.span, value, extent, this.crowded ? 0.3 : 1 / this.room) };
    }
    this.seen = value;
    return this.camera.span;
  }

  /** Shows another span regardless of the playhead, and remembers its length. */
  look(span: Span): void {
    const { kind } = this;
    this.camera = { kind, span };
    this.seen = valueOf(kind, this.session.player.playhead);
    const store = drawerWindow(this.session);
    store.setState(({ lengths }) => ({ lengths: { ...lengths, [kind]: span.end - span.start } }));
  }

  /** Resets the view. */
  home(): void {
    this.camera = null;
    const { scenario } = this.session.store.getState().info;
    drawerWindow(this.session).setState(({ lengths }) => ({
      lengths: { ...lengths, [this.kind]: firstLength(this.kind, scenario, this.room) },
    }));
  }

  at(frame: Frame, shape: DiagramLayout): View | null {
    const chunk = this.session.player.chunk();
    if (!chunk) return null;
    const { kind, session } = this;
    this.room = Math.max(100, shape.vertical ? shape.height : shape.width - shape.gutter);
    const span = this.span();
    const chain = piecesOf(session).chain(chunk.branch, span, kind, this.anchor(span, frame));
    const branch = findBranch(session.store.getState().branches, chunk.branch);
    const order = this.orderOf(frame, chunk, branch);
    const story = this.story([kind, order, ...chain.pieces], () => clusterHistoryOf(chain.pieces, kind, order.nodes));
    const terms = story.terms.length > 0;
    const { vertical, width, height, gutter } = shape;
    const plan = this.plan([vertical, width, height, gutter, span, order, terms, this.scroll], () =>
      planOf({ ...shape, span, order, terms, scroll: this.scroll }),
    );
    this.scroll = Math.min(this.scroll, plan.overflow);
    const arrows = this.arrows([kind, span, ...chain.pieces], () => arrowsInView(chain.pieces, kind, span));
    this.crowded = arrows.length > ARROWS_MAX;
    const papers: Inputs = [kind, plan, story, arrows];
    if (!isSameSequence(papers, this.papers)) this.paper += 1;
    this.papers = papers;
    return { kind, plan, chain, story, arrows, paper: this.paper, known: stretchOfChain(chain, kind) };
  }

  /** The order of the lifelines, memoised by branch and network. */
  private orderOf(frame: Frame, chunk: EventChunk, branch: BranchInfo | undefined): LaneOrder {
    const seen: Inputs = [frame.topology, chunk, branch];
    if (this.order && isSameSequence(this.order.seen, seen)) return this.order.value;
    const network = [...frame.nodes, ...frame.links].map(({ spec }) => spec.id).join(' ');
    const before = this.order?.network === network && this.order.branch === branch ? this.order.value : null;
    const value =
      before ??
      orderLanes(
        frame.nodes.map(({ spec }) => spec),
        frame.links.map(({ spec }) => spec),
        branch?.interventions ?? [],
      );
    this.order = { branch, network, seen, value };
    return value;
  }

  /** A piece near the window: the one under the playhead if that is in view, otherwise an estimate from the tape. */
  private anchor(span: Span, { playhead }: Frame): number {
    const { chunkLength, store } = this.session;
    const value = valueOf(this.kind, playhead);
    const middle = (span.start + span.end) / 2;
    const { index } = store.getState();
    if (!index || (value >= span.start && value <= span.end)) {
      return Math.floor(Math.max(0, playhead.event) / chunkLength);
    }
    if (this.kind === 'events') return Math.floor(middle / chunkLength);
    const bucket = Math.min(index.eventsBefore.length - 1, Math.floor(middle / index.bucket));
    return Math.floor(Math.max(0, Math.min(index.events - 1, index.eventsBefore[bucket] ?? 0)) / chunkLength);
  }
}
