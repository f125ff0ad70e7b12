/** Mounts the space–time diagram in an element, outside React, and paints it with every frame of its session. */
import { onLanguage } from '../../base/i18n/text.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { Diagram } from './diagram.ts';
import { mountGestures } from './input/gestures.ts';
import { mountKeys } from './input/keys.ts';
import { piecesOf } from './model/pieces.ts';

export type MountedSpacetime = Pick<Diagram, 'zoom' | 'explain' | 'destroy'>;

export function mountSpacetime(root: HTMLElement, session: Session): MountedSpacetime {
  const diagram = new Diagram(root, session);
  // The observer also reports the first size, so the first paint happens outside the click that opens the diagram.
  const sizes = new ResizeObserver(() => diagram.resize());
  sizes.observe(root);
  const stops = [
    mountKeys(root, diagram),
    mountGestures(root, diagram.pointer),
    session.player.onFrame((frame) => diagram.draw(frame)),
    piecesOf(session).onChange(() => diagram.redraw()),
    onLanguage(() => diagram.translate()),
    session.store.subscribe((state, before) => {
      if (isRedrawNeeded(state, before)) diagram.redraw();
    }),
  ];
  diagram.translate();

  return {
    zoom: (factor) => diagram.zoom(factor),
    explain: (steps) => diagram.explain(steps),
    destroy() {
      for (const stop of stops) stop();
      sizes.disconnect();
      diagram.destroy();
    },
  };
}

/** Whether a change of state affects the diagram. */
function isRedrawNeeded(state: SessionState, before: SessionState): boolean {
  return (
    (['selection', 'hover', 'playing', 'index', 'speed', 'hidden'] as const).some(
      (key) => state[key] !== before[key],
    ) || state.filter?.packets !== before.filter?.packets
  );
}
