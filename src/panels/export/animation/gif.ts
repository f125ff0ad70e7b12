import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { Encoder } from './encoder.ts';

/** The palette index for unchanged pixels. It keeps the file small, since most of a picture is static. */
const UNCHANGED = 255;
/** GIF's disposal method "leave the frame in place". */
const KEEP = 1;

export function gifEncoder(context: CanvasRenderingContext2D): Encoder {
  const { width, height } = context.canvas;
  const gif = GIFEncoder();
  let before: Uint32Array | null = null;
  return {
    extension: 'gif',
    async add(seconds) {
      const { data } = context.getImageData(0, 0, width, height);
      const colours = quantize(data, UNCHANGED);
      const indices = applyPalette(data, colours);
      const pixels = new Uint32Array(data.buffer);
      for (let at = 0; at < (before?.length ?? 0); at++) if (pixels[at] === before?.[at]) indices[at] = UNCHANGED;
      gif.writeFrame(indices, width, height, {
        palette: Array.from({ length: UNCHANGED + 1 }, (_item, index) => colours[index] ?? [0, 0, 0]),
        delay: 1000 * seconds,
        transparent: before !== null,
        transparentIndex: UNCHANGED,
        dispose: KEEP,
      });
      before = pixels;
    },
    async finish() {
      gif.finish();
      return new Blob([gif.bytes()], { type: 'image/gif' });
    },
    cancel: async () => {},
  };
}
