// Films what a mouse does on the page, as a GIF. Each frame waits for the page, so a slow machine makes the same film.
import type { Locator, Page } from 'playwright/test';
import { build } from 'vite';
import { settle, type WindowPoint } from '../support/person.ts';

type Frame = {
  readonly png: string;
  readonly seconds: number;
  readonly pointer: WindowPoint;
  readonly isPressed: boolean;
};

const FRAME_SECONDS = 0.04;
const FRAMES_OF_A_MOVE = 14;
/** Long enough to see what one value of a slider has changed. */
const STOP_SECONDS = 0.6;

declare const gif: {
  gifEncoder(context: CanvasRenderingContext2D): { add(seconds: number): Promise<void>; finish(): Promise<Blob> };
};

/** A screenshot has no pointer, so it is drawn here. */
async function encodeInTab({ frames, size }: { frames: readonly Frame[]; size: object | null }) {
  const context = Object.assign(document.createElement('canvas'), size).getContext('2d')!;
  const encoder = gif.gifEncoder(context);
  const arrow = new Path2D('M0 0V24L6 18.5L10 28L14.5 26L10.5 17H18Z');
  for (const { png, seconds, pointer, isPressed } of frames) {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
    await image.decode();
    context.resetTransform();
    context.drawImage(image, 0, 0);
    context.translate(pointer.x, pointer.y);
    context.beginPath();
    context.arc(0, 0, isPressed ? 18 : 0, 0, 2 * Math.PI);
    context.fillStyle = '#0a66d655';
    context.fill();
    Object.assign(context, { fillStyle: 'black', strokeStyle: 'white', lineWidth: 1.5, lineJoin: 'round' });
    // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- a canvas, not an array
    context.fill(arrow);
    context.stroke(arrow);
    await encoder.add(seconds);
  }
  return new Uint8Array(await (await encoder.finish()).arrayBuffer());
}

async function centreOf(element: Locator): Promise<WindowPoint> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

export class Film {
  readonly #page: Page;
  readonly #frames: Frame[] = [];
  #pointer: WindowPoint;
  #isPressed = false;

  constructor(page: Page, pointer: WindowPoint) {
    this.#page = page;
    this.#pointer = pointer;
  }

  /** Shows the page as it is for so long. */
  async hold(seconds: number): Promise<void> {
    await settle(this.#page);
    const png = (await this.#page.screenshot({ animations: 'disabled' })).toString('base64');
    this.#frames.push({ png, seconds, pointer: this.#pointer, isPressed: this.#isPressed });
  }

  async click(target: Locator | WindowPoint): Promise<void> {
    await this.drag('x' in target ? target : await centreOf(target), []);
  }

  /** Presses at one place, stops at each of the others, and lets go at the last. */
  async drag(from: WindowPoint, stops: readonly WindowPoint[]): Promise<void> {
    await this.#move(from, FRAMES_OF_A_MOVE);
    await this.#page.mouse.down();
    this.#isPressed = true;
    await this.hold(STOP_SECONDS / 2);
    for (const stop of stops) {
      await this.#move(stop, 2);
      await this.hold(STOP_SECONDS);
    }
    await this.#page.mouse.up();
    this.#isPressed = false;
    await this.hold(STOP_SECONDS / 2);
  }

  /** The page's own encoder joins the frames, in an empty tab, because it reads a canvas. */
  async toGif(): Promise<Uint8Array> {
    await build({
      configFile: false,
      publicDir: false,
      logLevel: 'error',
      build: {
        outDir: 'build/gif',
        lib: { entry: 'src/panels/export/animation/gif.ts', formats: ['iife'], name: 'gif', fileName: 'gif' },
      },
    });
    const tab = await this.#page.context().newPage();
    await tab.addScriptTag({ path: 'build/gif/gif.iife.js' });
    const bytes = await tab.evaluate(encodeInTab, { frames: this.#frames, size: this.#page.viewportSize() });
    await tab.close();
    return bytes;
  }

  async #move(to: WindowPoint, frames: number): Promise<void> {
    const from = this.#pointer;
    for (let frame = 1; frame <= frames; frame++) {
      const eased = (1 - Math.cos((Math.PI * frame) / frames)) / 2;
      this.#pointer = { x: from.x + eased * (to.x - from.x), y: from.y + eased * (to.y - from.y) };
      await this.#page.mouse.move(this.#pointer.x, this.#pointer.y);
      await this.hold(FRAME_SECONDS);
    }
  }
}
