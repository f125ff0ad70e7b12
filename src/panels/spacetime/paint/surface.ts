/** The canvas of the diagram, with the colours and the font that the page has now. */
import { watchTokens } from '../../../base/ui/tokens.ts';
import { DiagramPainter, type DiagramFrame, type Strengths } from './canvas.ts';
import { spacetimeTokens } from './colours.ts';

export type Surface = {
  paint(picture: Omit<DiagramFrame, 'colours' | 'strengths' | 'font'>): void;
  resize(width: number, height: number): void;
  /** Reads the font again, since it depends on the language. */
  readFont(): void;
  readonly stop: () => void;
};

/** @param redraw is called when the theme has changed */
export function mountSurface(root: HTMLElement, redraw: () => void): Surface {
  const canvas = document.createElement('canvas');
  canvas.ariaHidden = 'true';
  root.append(canvas);
  const painter = new DiagramPainter(canvas);
  const colours = watchTokens(root, spacetimeTokens, () => {
    strengths = readStrengths(root);
    redraw();
  });
  let strengths = readStrengths(root);
  let font = getComputedStyle(root).fontFamily;
  return {
    paint: (picture) => painter.paint({ ...picture, colours: colours.colours(), strengths, font }),
    resize(width, height) {
      canvas.style.width = `${width}px`;
      canvas.style.height = `${height}px`;
      painter.resize(width, height);
    },
    readFont() {
      font = getComputedStyle(root).fontFamily;
    },
    stop: colours.stop,
  };
}

function readStrengths(root: HTMLElement): Strengths {
  const style = getComputedStyle(root);
  const read = (token: string): number => Number(style.getPropertyValue(token)) || 1;
  return { future: read('--future-alpha'), dim: read('--dim-alpha') };
}
