/** Exports the visible run as an image: its title, the stage with its legend, and the space–time diagram if open. */
import { Drawing, escaped, patterns, plainColour } from './svg.ts';
import { scaleOf } from '../../base/ui/scale.ts';

/** The margin around the picture, and the height of its title (px). */
const MARGIN = 16;
const TITLE = 56;
/** Between stage and diagram (px). */
const GAP = 8;
/** Image pixels per CSS pixel, for sharp prints and slides. */
const DENSITY = 2;

export type SvgImage = { readonly text: string; readonly width: number; readonly height: number };

/** Controls that are left out of the image. */
const CONTROLS =
  '.tools, button.chip:not(.ok, .bad), .viewswitch, .hints, .tablist, .tabs .ib, .seg, .stagetip, .stageexit, .stzoom, .cutpill button, .cutpill:has(> span:empty), .over:has(.cutpill > span:empty) .cutpointer';

/** @param below the subtitle */
export function pictureOf(title: string, below: string): SvgImage {
  const stage = document.querySelector('.stage');
  // Include the diagram's background and legend.
  const diagram = document.querySelector('.spacetime')?.closest('.drawer') ?? null;
  const regions = [stage, diagram].filter((region) => region !== null);
  let [width, bottom] = [0, TITLE - GAP];
  const drawn = regions.map((region) => {
    const box = region.getBoundingClientRect();
    const drawing = new Drawing({ left: box.left - MARGIN, top: box.top - bottom - GAP }, CONTROLS);
    width = Math.max(width, Math.round(box.width) + 2 * MARGIN);
    bottom += GAP + box.height;
    return drawing.of(region);
  });
  const height = Math.round(bottom) + MARGIN;
  const { backgroundColor, color, fontFamily } = getComputedStyle(document.body);
  const words = `font-family="${escaped(fontFamily)}" fill="${plainColour(color)}"`;
  const text = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<title>${escaped(title)}</title>`,
    patterns(),
    `<rect width="${width}" height="${height}" fill="${plainColour(backgroundColor)}"/>`,
    `<text x="${MARGIN}" y="25" font-size="18" font-weight="600" ${words}>${escaped(title)}</text>`,
    `<text x="${MARGIN}" y="45" font-size="13" ${words}>${escaped(below)}</text>`,
    ...drawn,
    '</svg>',
  ].join('');
  return { text, width, height };
}

/** Present's screen as it stands, without its buttons. */
export function pictureOfSlide(): SvgImage {
  const slide = document.querySelector<HTMLElement>('.slide')!;
  const { offsetWidth: width, offsetHeight: height } = slide;
  const without = `${CONTROLS}, .slide > header > :not(h1, .dots), .slidemoves, .slidecontrols :is(.lessonrow, .lessonsettings), .selectionactions`;
  const drawn = new Drawing({ left: 0, top: 0 }, without, scaleOf(slide)).of(slide);
  const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  return { text: `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${patterns()}${drawn}</svg>`, width, height };
}

export async function decoded({ text }: SvgImage): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
  await image.decode();
  return image;
}

/** Rasterises the SVG image. */
export async function dotsOf(picture: SvgImage): Promise<Blob> {
  const { width, height } = picture;
  const image = await decoded(picture);
  const canvas = document.createElement('canvas');
  canvas.width = width * DENSITY;
  canvas.height = height * DENSITY;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('The browser drew nothing'))), 'image/png');
  });
}
