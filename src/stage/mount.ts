import type { ConditionPeriod } from '../../workers/core/model/condition.ts';
import type { Frame, Session, SessionState } from '../run/state/types.ts';
import type { LinkId, NodeId } from '../../workers/core/model/topology.ts';
import { translate } from '../base/i18n/text.ts';
import { partOf } from '../run/state/branch-scenario.ts';
import { Arrangement } from './arrangement.ts';
import type { StageParts, StageContext } from './input/context.ts';
import type { StageDescription } from './scene/description.ts';
import { Focus } from './input/focus.ts';
import type { Box } from './layout/geometry.ts';
import { buildLayers } from './paint/layers.ts';
import type { VersionSpread } from './scene/version-spread.ts';
import { painterOf } from './paint/painter.ts';
import { StagePicture } from './picture.ts';
import { sheetOf } from './scene/positions.ts';
import type { Scene } from './scene/scene.ts';
import { mountViewport, type Viewport } from './paint/viewport.ts';
import { readingOrder } from './input/focus-order.ts';

export type StageOptions = {
  readonly showMenu: StageParts['showMenu'];
  /** Called when the drawing's description changes, so that the legend can follow. */
  readonly described: (description: StageDescription) => void;
};

export type MountedStage = {
  fit(): void;
  /** How many nodes have the newest version of every item; null if no versions spread. */
  agreement(): ReturnType<VersionSpread['agreement']>;
  /** Draws again, for example in another language. */
  redraw(): void;
  /** Previews the links that an action would cut. */
  preview(links: readonly LinkId[]): void;
  /** Reports the areas of the run's name, the chips, the tools and the legend, for the drawing to avoid. */
  setControls(boxes: readonly Box[]): void;
  showConditions(conditions: readonly ConditionPeriod[]): void;
  readonly scene: Scene;
  /** Builds the context for gestures and keys. The caller passes the factory, which is loaded lazily. */
  connect(makeContext: (parts: StageParts) => StageContext): StageContext;
  destroy(): void;
};

/** Draws a session's network into an element, outside React, for as long as it is mounted. */
export function mountStage(root: HTMLElement, session: Session, options: StageOptions): MountedStage {
  const { store, player } = session;
  const sheet = sheetOf(session);
  const layers = buildLayers(root);
  const redraw = (): void => painter.redraw();
  const picture = new StagePicture({
    root,
    layers,
    session,
    heal: (group) => context?.heal(group.key),
    redraw,
    described: options.described,
  });
  const stepNode = () => player.loadedStep(player.playhead.event + 1, -1)?.event.node ?? null;
  const painter = painterOf(player, picture, () => {
    const frame = player.frame();
    if (frame) picture.draw(frame, store.getState(), arrangement, focus, stepNode);
  });
  const arrangement: Arrangement = new Arrangement({
    sheet,
    layers,
    redraw,
    camera: () => viewport.camera,
    frame: () => player.frame(),
    chunk: () => player.chunk(),
    scenario: () => store.getState().info.scenario,
    partOf: (node) => partOf(node, store.getState()),
    join: (scene, count) => picture.join(scene, count),
    complete: () => focus.enterAt(entranceOf(arrangement.scene, player.frame(), focus.entrance)),
  });
  const viewport: Viewport = mountViewport(root, arrangement, picture.packets, painter);
  const closing = new AbortController();
  const focus = new Focus(
    root,
    {
      node: (id) => picture.nodes.marks.element(arrangement.scene.nodes.findIndex((node) => node.spec.id === id)),
      link: (id) => picture.links.marks.element(arrangement.scene.links.findIndex((link) => link.spec.id === id)),
      packetButton: picture.over.packetButton,
    },
    redraw,
    closing.signal,
  );
  let context: StageContext | undefined;
  const parts = {
    session,
    root,
    closed: closing.signal,
    sheet,
    camera: viewport.camera,
    picture,
    arrangement,
    focus,
    redraw,
    showMenu: options.showMenu,
  };

  root.setAttribute('role', 'group');
  root.setAttribute('aria-label', translate('stage.network'));
  viewport.resize();
  loadAhead(parts);
  const stops = [
    () => closing.abort(),
    store.subscribe(
      (now, before) =>
        now.showsKeyStep &&
        (!before.showsKeyStep || now.keyStep !== before.keyStep) &&
        arrangement.setControls(arrangement.controls, true),
    ),
    painter.stop,
    viewport.stop,
    picture.colours.stop,
    followSession(root, session, redraw, (frame) => {
      arrangement.follow(frame);
      picture.versions.update(frame.nodes);
    }),
  ];

  return {
    redraw,
    connect: (makeContext) => (context = makeContext(parts)),
    showConditions: (conditions) => picture.showConditions(conditions),
    fit: () => arrangement.fit(),
    agreement: () => picture.versions.agreement(),
    preview(list) {
      picture.preview = new Set(list);
      redraw();
    },
    setControls(boxes) {
      arrangement.setControls(boxes, store.getState().showsKeyStep && viewport.camera.fitted);
      redraw();
    },
    get scene() {
      return arrangement.scene;
    },
    destroy() {
      for (const stop of stops) stop();
      arrangement.destroy();
      root.replaceChildren();
    },
  };
}

/** The stage's tab stop: the previous one, or else the first node in reading order. */
function entranceOf(scene: Scene, frame: Frame | null, before: NodeId | null): NodeId | null {
  if (before !== null && scene.node(before)) return before;
  return (frame && readingOrder(scene, frame)[0]?.spec.id) ?? null;
}

/** Preloads the code for tools and cuts when the user approaches the network. */
function loadAhead({ root, session: { store }, closed, picture }: StageParts): void {
  const loadTools = (): void => {
    picture.loadCuts();
    // Only a preload: each user of these modules imports them again.
    for (const ahead of [
      import('./input/tools.ts'),
      import('./input/name-field.ts'),
      import('../base/ui/MenuList.tsx'),
    ]) {
      ahead.catch(() => {});
    }
  };
  const once = { once: true, signal: closed };
  for (const sign of ['pointerenter', 'focusin']) root.addEventListener(sign, loadTools, once);
  // On the user's own sheet, the tools are needed at once.
  if (store.getState().info.scenario.runs) loadTools();
  root.addEventListener('pointerdown', () => picture.loadCuts(), once);
}

/** The fields of the session's state that affect the drawing, besides the frames. */
const SHOWN = [
  'selection',
  'hover',
  'branches',
  'index',
  'playing',
  'branch',
  'hidden',
  'calm',
  'litStep',
  'showsKeyStep',
  'hasStageView',
  'markedEntries',
] as const satisfies readonly (keyof SessionState)[];

/** Draws each frame, and redraws when other displayed state changes. @returns a function that stops this */
function followSession(
  root: HTMLElement,
  { store, player }: Session,
  redraw: () => void,
  takeUp: (frame: Frame) => void,
): () => void {
  const draw = (frame: Frame): void => {
    takeUp(frame);
    redraw();
  };
  root.dataset['tool'] = store.getState().tool;
  const stopFrames = player.onFrame(draw);
  const stopStore = store.subscribe((state, before) => {
    if (state.tool !== before.tool) root.dataset['tool'] = state.tool;
    if (SHOWN.some((part) => state[part] !== before[part]) || state.filter?.packets !== before.filter?.packets) {
      redraw();
    }
  });
  const first = player.frame();
  if (first) draw(first);
  return () => {
    stopFrames();
    stopStore();
  };
}
