/** On a free canvas only their places tell which text names a shape, and which shapes stand in a frame. */
import type { DrawingPosition } from '../../core/model/topology.ts';
import { grouped } from '../../core/util/list.ts';
import { fileError } from '../text/file-error.ts';
import { SHAPES_MAX, type Arrow, type Box, type Drawing } from './drawing.ts';

/** Positioned by its centre. */
export type Bounds = DrawingPosition & { readonly width: number; readonly height: number };

export type Shape = Bounds &
  Pick<Box, 'id' | 'lines' | 'shape'> & {
    /** Text without an outline. */
    readonly isText: boolean;
  };

/** How far a caption may be from its icon (px). */
const CAPTION_REACH = 30;

export const areaOf = ({ width, height }: Bounds): number => width * height;

/** 0 for a point inside. */
export function distanceTo({ x, y, width, height }: Bounds, point: DrawingPosition): number {
  return Math.max(0, Math.abs(point.x - x) - width / 2, Math.abs(point.y - y) - height / 2);
}

/** A text's own box is often wider than the shape that it names. */
const holds = (outer: Shape, inner: Shape): boolean =>
  distanceTo(outer, inner) === 0 && (inner.isText || areaOf(inner) < 0.8 * areaOf(outer));

const isCaption = (text: Shape, icon: Shape): boolean =>
  Math.abs(text.x - icon.x) < icon.width / 2 &&
  Math.abs(text.y - icon.y) - (text.height + icon.height) / 2 < CAPTION_REACH;

class Canvas {
  /** The smallest shape around each. */
  readonly frames = new Map<Shape, Shape | undefined>();
  /** The shape of which a text or an icon is a part. */
  readonly owners = new Map<Shape, Shape>();
  readonly #inside: ReadonlyMap<Shape | undefined, readonly Shape[]>;
  readonly #linked: ReadonlySet<string | undefined>;

  constructor(shapes: readonly Shape[], arrows: readonly Arrow[]) {
    const outlines = shapes.filter(({ isText }) => !isText).toSorted((a, b) => areaOf(a) - areaOf(b));
    for (const shape of shapes) {
      const frame = outlines.find((outer) => holds(outer, shape));
      this.frames.set(shape, frame);
    }
    this.#inside = grouped(shapes, (shape) => this.frames.get(shape));
    this.#linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
    for (const shape of shapes) {
      const owner = shape.isText ? this.#findNamed(shape, outlines) : this.#findDecorated(shape);
      if (owner) this.owners.set(shape, owner);
    }
  }

  ownerOf(shape: Shape): Shape {
    const owner = this.owners.get(shape);
    return owner ? this.ownerOf(owner) : shape;
  }

  #listInside(shape: Shape): readonly Shape[] {
    return this.#inside.get(shape) ?? [];
  }

  /** A frame has several things in it that arrows end at, or a shape with words of its own. */
  #isFrame(shape: Shape): boolean {
    const inside = this.#listInside(shape);
    const hasWords = (inner: Shape): boolean => inner.lines.length > 0 || this.#listInside(inner).some(hasWords);
    const ends = inside.filter(({ id }) => this.#linked.has(id));
    return ends.length > 1 || inside.some((inner) => !inner.isText && hasWords(inner));
  }

  #findDecorated(icon: Shape): Shape | undefined {
    const around = this.frames.get(icon);
    return around && !this.#isFrame(around) ? around : undefined;
  }

  /** A text names the box that it stands in, or else the icon next to it, or else its frame if it is the topmost. */
  #findNamed(text: Shape, outlines: readonly Shape[]): Shape | undefined {
    const around = this.frames.get(text);
    if (around && !this.#isFrame(around)) return around;
    const isIcon = (shape: Shape): boolean =>
      shape.lines.length === 0 &&
      this.frames.get(shape) === around &&
      !this.#listInside(shape).some(({ isText }) => isText);
    const icon = outlines.find((shape) => isCaption(text, shape) && isIcon(shape) && !this.#isFrame(shape));
    if (icon || !around || around.lines.length > 0 || this.#linked.has(text.id)) return icon;
    return this.#listInside(around).every(({ isText, y }) => !isText || y >= text.y) ? around : undefined;
  }
}

/** @throws InputError where there are too many shapes */
export function drawingOfCanvas(shapes: readonly Shape[], arrows: readonly Arrow[]): Drawing {
  if (Math.max(shapes.length, arrows.length) > SHAPES_MAX) throw fileError('drawing.large', { maximum: SHAPES_MAX });
  const canvas = new Canvas(shapes, arrows);
  const owners = new Map(shapes.map((shape) => [shape.id, canvas.ownerOf(shape).id]));
  const [from, to] = (['from', 'to'] as const).map((end) => arrows.map((arrow) => owners.get(arrow[end] ?? '')));
  const linked = new Set([...from!, ...to!]);
  const boxes = [...grouped(shapes, (shape) => canvas.ownerOf(shape))].flatMap(([owner, pieces]): Box[] => {
    const { id, x, y, isText } = owner;
    const others = pieces.filter((piece) => piece !== owner).sort((a, b) => a.y - b.y);
    const lines = [owner, ...others].flatMap((piece) => piece.lines);
    const shape = pieces.map((piece) => piece.shape).join(' ');
    const frame = owners.get(canvas.frames.get(owner)?.id ?? '');
    return isText && !linked.has(id) ? [] : [{ id, lines, shape, frame, centre: { x, y } }];
  });
  return { boxes, arrows: arrows.map((arrow, at) => ({ ...arrow, from: from![at], to: to![at] })) };
}
