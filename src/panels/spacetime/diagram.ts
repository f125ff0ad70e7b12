/** The space–time diagram's controller: computes the view for a frame, and applies changes to it. */
import type { Reason } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { valueOf, zoomed } from '../timeline/axis.ts';
import { drawerWindow } from '../timeline/drawer-window.ts';
import { actionAt } from './input/actions.ts';
import { highlightOfSteps, spanOfSteps } from './causal-chain.ts';
import type { KeyHandlers } from './input/keys.ts';
import { mountLifelines, type Lifelines } from './lifelines.ts';
import type { Highlight } from './model/highlight.ts';
import { toPlace, type Plan } from './model/plan.ts';
import { Pointer } from './input/pointer.ts';
import { mountSurface, type Surface } from './paint/surface.ts';
import { mountTips, type Tips } from './input/tooltips.ts';
import { remembered, Viewer, type DiagramLayout, type View } from './model/view.ts';
import { LifelineNames, reignText } from './words.ts';

/** A stable identity, since a new empty list would cause a repaint. */
const nothingHidden: readonly string[] = [];

const PHONE_WIDTH = 720;

export class Diagram implements KeyHandlers {
  readonly root: HTMLElement;
  readonly session: Session;
  readonly viewer: Viewer;
  readonly tips: Tips;
  readonly pointer = new Pointer(this);
  view: View | null = null;
  readonly #surface: Surface;
  readonly #lifelines: Lifelines;
  readonly #nameOf: (node: NodeId) => string;
  readonly #words = new LifelineNames();
  readonly #gutter = remembered<number>();
  readonly #litChain = remembered<Highlight>();
  #shape: DiagramLayout = { vertical: false, width: 0, height: 0, gutter: 44 };
  #followed: NodeId | null = null;
  #steps: readonly Reason[] = [];
  #destroyed = false;

  constructor(root: HTMLElement, session: Session) {
    this.root = root;
    this.session = session;
    this.#surface = mountSurface(root, () => this.redraw());
    this.viewer = new Viewer(session);
    this.#nameOf = sessionNames(session).node;
    this.#lifelines = mountLifelines(root, {
      follow: (node) => this.#follow(node),
      light: (node) => session.store.setState({ hover: node === null ? null : { kind: 'node', id: node } }),
    });
    this.tips = mountTips(root, session);
    root.setAttribute('role', 'group');
  }

  get vertical(): boolean {
    return this.#shape.vertical;
  }

  redraw(): void {
    const frame = this.session.player.frame();
    if (frame && !this.#destroyed) this.draw(frame);
  }

  draw(frame: Frame): void {
    const { width, height, vertical } = this.#shape;
    if (width === 0 || height === 0) return;
    this.#shape = {
      ...this.#shape,
      gutter: this.#gutter([vertical, frame.topology, this.session.player.chunk()], () => gutterOf(frame, vertical)),
    };
    const view = this.viewer.at(frame, this.#shape);
    this.view = view;
    if (!view) return;
    this.pointer.point(view);
    this.#paint(view, frame);
    const nodes = new Map(frame.nodes.map((node) => [node.spec.id, node]));
    this.#lifelines.draw(view.plan, (node) => this.#words.of(nodes.get(node)!), this.#followed);
    this.tips.draw(view);
    this.root.dataset['playhead'] = toPlace(view.plan, valueOf(view.kind, frame.playhead)).toFixed(1);
    publishSpan(this.session, view);
  }

  /** Updates the names and the font to the page's language. */
  translate(): void {
    this.root.setAttribute('aria-label', translate('spacetime.group'));
    this.root.setAttribute('aria-description', translate('spacetime.keys'));
    this.#surface.readFont();
    this.redraw();
  }

  resize(): void {
    const { clientWidth: width, clientHeight: height } = this.root;
    if (width === this.#shape.width && height === this.#shape.height) return;
    this.#shape = { ...this.#shape, width, height, vertical: window.innerWidth < PHONE_WIDTH };
    this.#surface.resize(width, height);
    this.redraw();
  }

  zoom(factor: number | null): void {
    if (factor !== null) return this.zoomAround(factor, valueOf(this.viewer.kind, this.session.player.playhead));
    this.viewer.home();
    this.redraw();
  }

  zoomAround(factor: number, value: number): void {
    const { viewer } = this;
    viewer.look(zoomed(viewer.kind, viewer.span(), viewer.extent(), value, factor));
    this.redraw();
  }

  /** Shows the steps from an effect back to its cause. An empty list ends the explanation. */
  explain(steps: readonly Reason[]): void {
    this.#steps = steps;
    const span = spanOfSteps(steps, this.viewer.kind, this.viewer.extent());
    if (span) this.viewer.look(span);
    this.redraw();
  }

  walk(direction: 1 | -1): void {
    const node = this.#lifelines.walk(direction);
    const plan = this.view?.plan;
    const lane = node === null ? undefined : plan?.laneOf.get(node);
    if (!plan || lane === undefined) return;
    this.viewer.scroll += outside(plan, plan.places[lane]!);
    this.redraw();
  }

  step(direction: 1 | -1): boolean {
    const node = this.#lifelines.focused();
    if (node !== null) this.session.player.step(direction, node);
    return node !== null;
  }

  release(): boolean {
    const was = this.#followed;
    if (was !== null) this.#follow(was);
    return was !== null;
  }

  destroy(): void {
    this.#destroyed = true;
    this.#surface.stop();
    drawerWindow(this.session).setState({ shown: null });
    this.root.replaceChildren();
  }

  #follow(node: NodeId): void {
    this.#followed = this.#followed === node ? null : node;
    this.redraw();
  }

  #paint(view: View, frame: Frame): void {
    const { plan, kind, arrows } = view;
    const { pointer } = this;
    const { pulled } = pointer;
    const steps = this.#steps;
    const { index, filter, hidden, selection } = this.session.store.getState();
    const lit = pointer.litIn(view, frame);
    this.#surface.paint({
      view,
      now: valueOf(kind, frame.playhead),
      nameOf: (reign) => reignText(reign, frame, this.#nameOf(reign.node)),
      violations: index?.violations ?? [],
      followed: this.#followed,
      matching: filter?.packets ?? null,
      hidden: hidden ?? nothingHidden,
      selected: selection?.kind === 'packet' ? selection.id : null,
      lit:
        steps.length === 0 || pointer.points
          ? lit
          : this.#litChain([arrows, steps, hidden], () => highlightOfSteps(arrows, steps, hidden ?? nothingHidden)),
      steps,
      pulled: pulled && { ...pulled, action: actionAt(pulled.arrow, pulled.place, plan, kind) },
    });
  }
}

/** Publishes the visible span, which the rail marks with brackets. */
function publishSpan(session: Session, { kind, plan: { span } }: View): void {
  const window = drawerWindow(session);
  const { shown } = window.getState();
  if (shown?.kind === kind && shown.span.start === span.start && shown.span.end === span.end) return;
  window.setState({ shown: { kind, span } });
}

/** The room that the names of the lifelines take (px). */
function gutterOf({ nodes }: Frame, vertical: boolean): number {
  if (vertical) return 0;
  const widest = Math.max(0, ...nodes.map(({ spec }) => textWidth(spec.label, 12, true)));
  return Math.min(110, Math.max(44, Math.ceil(widest) + 26));
}

/** The distance by which a lifeline lies outside the viewport (px). */
function outside({ across }: Plan, place: number): number {
  return place < across.start ? place - across.start : place > across.end ? place - across.end : 0;
}
