import type { Frame, Session } from '../simulation/types.ts';
import type { LinkId } from '../../workers/model/topology.ts';
import { bringProblems, translate } from '../i18n/text.ts';
import { Arrangement } from './arrangement.ts';
import { mountCamera } from './camera.ts';
import { contextOf, type StageContext } from './context.ts';
import type { StageDescription } from './description.ts';
import { BOXED_MAX } from './detail.ts';
import { mountFocus } from './focus.ts';
import type { Point } from './geometry.ts';
import { buildLayers } from './layers.ts';
import type { StageMenu } from './menu.ts';
import type { News } from './news.ts';
import { Picture } from './picture.ts';
import { sheetOf } from './positions.ts';
import type { Scene } from './scene.ts';
import { readingOrder } from './walk.ts';

/** What was drawn anew is painted before more of it follows (ms). */
const FRAME = 16;

export type StageOptions = {
  /** Opens a menu at a place of the window (px). */
  readonly openMenu: (menu: StageMenu, at: Point) => void;
  /** Called when what is drawn needs other words around it. */
  readonly described: (description: StageDescription) => void;
};

export type MountedStage = {
  fit(): void;
  /** How many nodes have the newest of everything that spreads; null where nothing does. */
  agreement(): ReturnType<News['agreement']>;
  /** Draws again, for example in another language. */
  redraw(): void;
  /** Shows beforehand which links something would cut. */
  preview(links: readonly LinkId[]): void;
  /** Where everything is drawn. */
  readonly scene: Scene;
  /** What the gestures and keys of the stage may use. */
  readonly context: StageContext;
  destroy(): void;
};

/** Draws a session's network into an element, outside React, for as long as it is mounted. */
export function mountStage(root: HTMLElement, session: Session, options: StageOptions): MountedStage {
  const { store, player } = session;
  const sheet = sheetOf(session);
  const layers = buildLayers(root);
  const picture = new Picture({ root, layers, heal: (group) => context.heal(group.key), redraw, described: options.described });
  let drawing = false;
  let resizing = false;
  let destroyed = false;
  /** Of thousands of marks that the camera has moved, some are drawn anew at a time. */
  let catchingUp: ReturnType<typeof setTimeout> | undefined;

  const camera = mountCamera(root, {
    moving() {
      clearTimeout(catchingUp);
      arrangement.followCamera();
    },
    moved() {
      // All that a new size brings is drawn once.
      if (resizing) return;
      arrangement.place();
      redraw();
    },
  });
  const arrangement: Arrangement = new Arrangement({
    sheet,
    layers,
    camera: () => camera,
    frame: () => player.frame(),
    reel: () => player.reel(),
    scenario: () => store.getState().info.scenario,
    join: (scene, count) => picture.join(scene, count),
    redraw,
    complete() {
      const frame = player.frame();
      const stays = focus.entrance !== null && arrangement.scene.node(focus.entrance) !== undefined;
      focus.enterAt(stays ? focus.entrance : ((frame && readingOrder(arrangement.scene, frame)[0]?.spec.id) ?? null));
    },
  });
  const focus = mountFocus(
    root,
    {
      node: (id) => picture.nodes.element(arrangement.scene.nodes.findIndex((node) => node.spec.id === id)),
      link: (id) => picture.links.element(arrangement.scene.links.findIndex((link) => link.spec.id === id)),
      packetButton: picture.over.packetButton,
    },
    redraw,
  );

  const context = contextOf({ session, root, sheet, camera, picture, arrangement, focus, redraw, openMenu: options.openMenu });

  function draw(frame: Frame): void {
    arrangement.follow(frame);
    picture.news.update(frame.nodes);
    redraw();
  }

  /** Draws what is there: only what differs from what was drawn before is written. */
  function redraw(): void {
    const frame = player.frame();
    // What is taken away while it has the focus tells so at once, in the middle of this.
    if (!frame || destroyed || drawing) return;
    drawing = true;
    picture.draw(frame, store.getState(), arrangement, focus);
    drawing = false;
    clearTimeout(catchingUp);
    if (picture.isLate) catchingUp = setTimeout(catchUp, FRAME);
  }

  function catchUp(): void {
    if (picture.catchUp()) catchingUp = setTimeout(catchUp, FRAME);
  }

  function loadHands(): void {
    picture.loadCuts();
    // Only ahead of time: whoever needs it asks for it.
    for (const ahead of [import('./hands.ts'), import('../draw/field.ts'), import('../kit/MenuList.tsx'), bringProblems()]) ahead.catch(() => {});
  }

  function resize(): void {
    const { clientWidth: width, clientHeight: height } = root;
    const before = arrangement.size;
    if (destroyed || width === 0 || height === 0 || (width === before.width && height === before.height)) return;
    const [wasFitted, showedAll] = [camera.fitted, arrangement.showsAll];
    arrangement.size = { width, height };
    resizing = true;
    picture.packets.resize(width, height);
    camera.resize(width, height);
    if (wasFitted || (showedAll && !arrangement.showsAll)) arrangement.fit();
    resizing = false;
    arrangement.place();
    redraw();
  }

  root.setAttribute('role', 'group');
  root.setAttribute('aria-label', translate('stage.network'));
  root.dataset['tool'] = store.getState().tool;
  resize();
  // To put a thousand marks elsewhere is a task of its own; the browser finishes the picture that it is making before.
  const sizes = new ResizeObserver(() => (arrangement.scene.nodes.length > BOXED_MAX ? void setTimeout(resize) : resize()));
  sizes.observe(root);
  const listening = new AbortController();
  const once = { once: true, signal: listening.signal };
  // Whoever lays a hand on the network may cut it: what that needs is there before it is seen.
  for (const sign of ['pointerenter', 'focusin']) root.addEventListener(sign, loadHands, once);
  // On a sheet the first thing that anybody does is to draw.
  if (store.getState().info.scenario.runs) loadHands();
  root.addEventListener('pointerdown', () => picture.loadCuts(), once);
  const stopFrames = player.onFrame(draw);
  const stopStore = store.subscribe((state, before) => {
    if (state.tool !== before.tool) root.dataset['tool'] = state.tool;
    if (state.selection !== before.selection || state.hover !== before.hover || state.branches !== before.branches || state.index !== before.index || state.playing !== before.playing || state.branch !== before.branch || state.filter?.packets !== before.filter?.packets || state.hidden !== before.hidden) redraw();
  });
  const first = player.frame();
  if (first) draw(first);

  return {
    fit: () => arrangement.fit(),
    agreement: () => picture.news.agreement(),
    redraw,
    preview(list) {
      picture.preview = new Set(list);
      redraw();
    },
    context,
    get scene() {
      return arrangement.scene;
    },
    destroy() {
      destroyed = true;
      clearTimeout(catchingUp);
      for (const stop of [stopFrames, stopStore, picture.colours.stop]) stop();
      focus.destroy();
      arrangement.destroy();
      camera.destroy();
      sizes.disconnect();
      listening.abort();
      root.replaceChildren();
    },
  };
}
