import { boundsOf, type Point, type Size } from '../layout/geometry.ts';
import { anchored, identity, unproject, type Transform } from '../layout/transform.ts';

/** Room that is kept free at the edges of a fitted picture (px). */
export type Insets = { readonly top: number; readonly right: number; readonly bottom: number; readonly left: number };

export type Camera = {
  readonly transform: Transform;
  /** The least and the greatest zoom scale. */
  readonly scaleExtent: readonly [number, number];
  /** Fits these layout points into the view. */
  fit(points: readonly Point[], insets: Insets, closest?: number): void;
  /** Resets to the identity transform: layout units are px of the stage. */
  rest(): void;
  /** A step of a pan or zoom gesture. */
  drag(transform: Transform): void;
  /** The end of a gesture. */
  release(): void;
  /** Calls back after each move that is not part of a gesture. @returns a function that unsubscribes */
  onJump(jumped: () => void): () => void;
  /** Zooms about the middle of the stage. */
  zoomBy(factor: number): void;
  /** Adapts to a new size, keeping the centre of the view. */
  resize(width: number, height: number): void;
  /** Keeps the view fixed when nodes are added, as if the user had moved it. */
  hold(): void;
  /** Whether the user has not moved the view since it was fitted. */
  readonly fitted: boolean;
  /** Converts stage coordinates to layout coordinates. */
  unproject(point: Point): Point;
};

export type CameraListeners = {
  /** Called during a gesture that moves the camera. */
  readonly moving: () => void;
  /** Called when the camera has stopped, and all marks must be placed again. */
  readonly moved: () => void;
};

/** The camera: the part of the layout that the stage shows. Wheel, pinch and drag load later: `input/zoom.ts`. */
export function createCamera(firstSize: Size, { moving, moved }: CameraListeners): Camera {
  let size = firstSize;
  let transform = identity;
  let scaleExtent: Camera['scaleExtent'] = [0, Infinity];
  let fitted = true;
  let gesturing = false;
  const jumpListeners = new Set<() => void>();
  const middle = (): Point => ({ x: size.width / 2, y: size.height / 2 });
  const jump = (next: Transform): void => {
    transform = next;
    for (const jumped of jumpListeners) jumped();
    moved();
  };

  return {
    get transform() {
      return transform;
    },
    get scaleExtent() {
      return scaleExtent;
    },
    get fitted() {
      return fitted;
    },
    fit(points, insets, closest = Infinity) {
      const next = fitting(points, insets, size, closest);
      if (!next) return;
      scaleExtent = [next.k / 3, next.k * 60];
      fitted = true;
      jump(next);
    },
    rest() {
      scaleExtent = [1 / 3, 20];
      fitted = true;
      jump(identity);
    },
    drag(next) {
      transform = next;
      fitted = false;
      gesturing = true;
      moving();
    },
    release() {
      if (gesturing) moved();
      gesturing = false;
    },
    onJump(jumped) {
      jumpListeners.add(jumped);
      return () => void jumpListeners.delete(jumped);
    },
    hold() {
      fitted = false;
    },
    zoomBy(factor) {
      fitted = false;
      const [least, greatest] = scaleExtent;
      const scale = Math.max(least, Math.min(greatest, transform.k * factor));
      jump(anchored(scale, unproject(transform, middle()), middle()));
    },
    resize(width, height) {
      const place = unproject(transform, middle());
      size = { width, height };
      jump(anchored(transform.k, place, middle()));
    },
    unproject: (point) => unproject(transform, point),
  };
}

function fitting(points: readonly Point[], insets: Insets, size: Size, closest: number): Transform | null {
  if (points.length === 0) return null;
  const { left, top, width, height } = boundsOf(points);
  const room = {
    width: Math.max(40, size.width - insets.left - insets.right),
    height: Math.max(40, size.height - insets.top - insets.bottom),
  };
  const scale = Math.min(room.width / (width || 1), room.height / (height || 1), closest);
  const corner = {
    x: insets.left + (room.width - width * scale) / 2,
    y: insets.top + (room.height - height * scale) / 2,
  };
  return anchored(scale, { x: left, y: top }, corner);
}
