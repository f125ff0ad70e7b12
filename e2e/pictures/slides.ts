// Joins screenshots into a GIF. The page's own encoder does that, in an empty tab, because it reads a canvas.
import type { Page } from 'playwright/test';
import { build } from 'vite';

export type Slide = { readonly png: string; readonly seconds: number };

declare const gif: {
  gifEncoder(context: CanvasRenderingContext2D): { add(seconds: number): Promise<void>; finish(): Promise<Blob> };
};

export async function takeSlide(page: Page, seconds: number): Promise<Slide> {
  return { png: (await page.screenshot({ animations: 'disabled' })).toString('base64'), seconds };
}

async function encodeInTab({ slides, size }: { slides: readonly Slide[]; size: object | null }) {
  const context = Object.assign(document.createElement('canvas'), size).getContext('2d')!;
  const encoder = gif.gifEncoder(context);
  for (const { png, seconds } of slides) {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
    await image.decode();
    context.drawImage(image, 0, 0);
    await encoder.add(seconds);
  }
  return new Uint8Array(await (await encoder.finish()).arrayBuffer());
}

export async function encodeGif(page: Page, slides: readonly Slide[]): Promise<Uint8Array> {
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: {
      outDir: 'build/gif',
      lib: { entry: 'src/panels/export/animation/gif.ts', formats: ['iife'], name: 'gif', fileName: 'gif' },
    },
  });
  const tab = await page.context().newPage();
  await tab.addScriptTag({ path: 'build/gif/gif.iife.js' });
  const bytes = await tab.evaluate(encodeInTab, { slides, size: page.viewportSize() });
  await tab.close();
  return bytes;
}
