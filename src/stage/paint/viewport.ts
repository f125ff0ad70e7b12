import type { Arrangement } from '../arrangement.ts';
import { createCamera, type Camera } from './camera.ts';
import { BOXED_MAX } from '../layout/detail.ts';
import type { PacketLayer } from './packets.ts';
import type { Painter } from './painter.ts';

export type Viewport = {
  readonly camera: Camera;
  /** Adopts the stage's size, if it has changed. */
  readonly resize: () => void;
  readonly stop: () => void;
};

/** Keeps the drawing in sync with the camera and with the size of the stage. */
export function mountViewport(
  root: HTMLElement,
  arrangement: Arrangement,
  packets: PacketLayer,
  painter: Painter,
): Viewport {
  let resizing = false;
  let later: ReturnType<typeof setTimeout> | undefined;
  const placeAnew = (): void => {
    // A resize redraws once, at its end.
    if (resizing) return;
    root.classList.toggle('panned', !camera.fitted);
    arrangement.place();
    painter.redraw();
  };
  const firstSize = { width: root.clientWidth || 1, height: root.clientHeight || 1 };
  const camera = createCamera(firstSize, {
    moving() {
      painter.wait();
      arrangement.followCamera();
    },
    moved: placeAnew,
  });

  function resize(): void {
    const { clientWidth: width, clientHeight: height } = root;
    const before = arrangement.size;
    if (width === 0 || height === 0 || (width === before.width && height === before.height)) return;
    const [wasFitted, showedAll] = [camera.fitted, arrangement.showsAll];
    arrangement.size = { width, height };
    resizing = true;
    packets.resize(width, height);
    camera.resize(width, height);
    if (wasFitted || (showedAll && !arrangement.showsAll)) arrangement.fit();
    resizing = false;
    placeAnew();
  }

  const sizes = new ResizeObserver(() => {
    clearTimeout(later);
    // Placing a thousand marks gets a separate task, so that the browser can finish its current frame first.
    if (arrangement.scene.nodes.length > BOXED_MAX) later = setTimeout(resize);
    else resize();
  });
  sizes.observe(root);
  // In Present a larger window changes the scale and not the size, and the canvas needs more pixels.
  const scales = new MutationObserver(() => {
    packets.resize(arrangement.size.width, arrangement.size.height);
    painter.redraw();
  });
  const scaled = root.closest('[data-scale]');
  if (scaled) scales.observe(scaled, { attributeFilter: ['data-scale'] });
  return {
    camera,
    resize,
    stop() {
      clearTimeout(later);
      sizes.disconnect();
      scales.disconnect();
    },
  };
}
