/**
 * Whenever anything on the page is painted, Chromium copies each visible 2D canvas, changed or not. It does not copy
 * bitmaps, so a bitmap replaces a canvas that stays the same.
 */
export type CanvasSnapshotter = {
  /** Call when the canvas is unchanged since the last frame. */
  rests(): void;
  /** Call before painting the canvas. */
  thaw(): void;
};

/** After this many unchanged frames, the bitmap replaces the canvas. */
const FRAMES = 10;

export function snapshotterOf(canvas: HTMLCanvasElement): CanvasSnapshotter {
  let rested = 0;
  let standIn: HTMLCanvasElement | null = null;

  async function freeze(): Promise<void> {
    const next = document.createElement('canvas');
    standIn = next;
    const bitmap = await createImageBitmap(canvas);
    if (standIn !== next) return bitmap.close();
    Object.assign(next, {
      className: canvas.className,
      ariaHidden: 'true',
      width: bitmap.width,
      height: bitmap.height,
    });
    next.getContext('bitmaprenderer')?.transferFromImageBitmap(bitmap);
    canvas.after(next);
    canvas.style.visibility = 'hidden';
  }

  return {
    rests() {
      rested += 1;
      // If the bitmap cannot be made, the canvas stays in use.
      if (rested === FRAMES) freeze().catch(() => {});
    },
    thaw() {
      if (rested >= FRAMES) canvas.style.visibility = '';
      rested = 0;
      standIn?.remove();
      standIn = null;
    },
  };
}
