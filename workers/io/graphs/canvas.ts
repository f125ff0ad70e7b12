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

/** An end is the id of the shape to which it is attached, or else its place. */
export type Connector = Omit<Arrow, 'from' | 'to'> & Record<'from' | 'to', string | DrawingPosition | undefined>;

/** How far a caption or a loose end may be from its shape, and a title from the top of its frame (px). */
const [REACH, TITLE_REACH] = [30, 60];

const areaOf = ({ width, height }: Bounds): number => width * height;

/** 0 for a point inside. */
function distanceTo({ x, y, width, height }: Bounds, point: DrawingPosition): number {
  return Math.max(0, Math.abs(point.x - x) - width / 2, Math.abs(point.y - y) - height / 2);
}

/** A text's own box is often wider than the shape that it names. */
const holds = (outer: Shape, inner: Shape): boolean =>
  distanceTo(outer, inner) === 0 && (inner.isText || areaOf(inner) < 0.8 * areaOf(outer));

const isCaption = (text: Shape, icon: Shape): boolean =>
  Math.abs(text.x - icon.x) < icon.width / 2 && Math.abs(text.y - icon.y) - (text.height + icon.height) / 2 < REACH;

class Canvas {
  /** The smallest shape around each. */
  readonly frames = new Map<Shape, Shape | undefined>();
  /** The shape of which a text or an icon is a part. */
  readonly owners = new Map<Shape, Shape>();
  readonly #inside: ReadonlyMap<Shape | undefined, readonly Shape[]>;
  readonly #linked: ReadonlySet<Connector['to']>;

  constructor(shapes: readonly Shape[], connectors: readonly Connector[]) {
    const outlines = shapes.filter(({ isText }) => !isText).toSorted((a, b) => areaOf(a) - areaOf(b));
    for (const shape of shapes) {
      const frame = outlines.find((outer) => holds(outer, shape));
      this.frames.set(shape, frame);
    }
    this.#inside = grouped(shapes, (shape) => this.frames.get(shape));
    this.#linked = new Set(connectors.flatMap(({ from, to }) => [from, to]));
    for (const shape of shapes) {
      const owner = shape.isText ? this.#findNamed(shape, outlines) : this.#findDecorated(shape);
      if (owner) this.owners.set(shape, owner);
    }
  }

  ownerOf(shape: Shape): Shape {
    const owner = this.owners.get(shape);
    return owner ? this.ownerOf(owner) : shape;
  }

  /** The nearest shape. A frame counts only at its border, and where nothing else is near. */
  findTouched(point: DrawingPosition): Shape | undefined {
    const near = [...this.frames.keys()].filter((shape) => distanceTo(shape, point) <= REACH);
    const isDeepIn = (frame: Shape): boolean =>
      distanceTo({ ...frame, width: frame.width - 2 * REACH, height: frame.height - 2 * REACH }, point) === 0;
    const rank = (shape: Shape): number => {
      const owner = this.ownerOf(shape);
      if (owner.isText) return 3 * REACH + distanceTo(shape, point);
      if (this.#isFrame(owner)) return isDeepIn(owner) ? Infinity : 2 * REACH;
      return distanceTo(shape, point);
    };
    return near.filter((shape) => rank(shape) < Infinity).sort((a, b) => rank(a) - rank(b))[0];
  }

  #listInside(shape: Shape): readonly Shape[] {
    return this.#inside.get(shape) ?? [];
  }

  /** A frame has several things in it that arrows end at, or a shape with words of its own. */
  #isFrame(shape: Shape): boolean {
    const inside = this.#listInside(shape);
    const hasWords = (inner: Shape): boolean => inner.lines.length > 0 || this.#listInside(inner).some(hasWords);
    const ends = inside.filter(({ id }) => this.#linked.has(id));
    const isTitledGroup = shape.lines.length > 0 && /^(group|swimlane)/.test(shape.shape);
    return ends.length > 1 || inside.some((inner) => !inner.isText && (isTitledGroup || hasWords(inner)));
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
    const isAtTop = text.y - text.height / 2 - (around.y - around.height / 2) < TITLE_REACH;
    return isAtTop && this.#listInside(around).every(({ isText, y }) => !isText || y >= text.y) ? around : undefined;
  }
}

/** @throws InputError where there are too many shapes */
export function drawingOfCanvas(shapes: readonly Shape[], connectors: readonly Connector[]): Drawing {
  const count = Math.max(shapes.length, connectors.length);
  if (count > SHAPES_MAX) throw fileError('drawing.large', { maximum: SHAPES_MAX });
  const canvas = new Canvas(shapes, connectors);
  const owners = new Map(shapes.map((shape) => [shape.id, canvas.ownerOf(shape).id]));
  const findBox = (end: Connector['to']) =>
    owners.get((typeof end === 'object' ? canvas.findTouched(end)?.id : end) ?? '');
  const arrows = connectors.map((each) => ({ ...each, from: findBox(each.from), to: findBox(each.to) }));
  const linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const boxes = [...grouped(shapes, (shape) => canvas.ownerOf(shape))].flatMap(([owner, pieces]): Box[] => {
    const { id, x, y, isText } = owner;
    const others = pieces.filter((piece) => piece !== owner).sort((a, b) => a.y - b.y);
    const lines = [owner, ...others].flatMap((piece) => piece.lines);
    const shape = pieces.map((piece) => piece.shape).join(' ');
    const frame = owners.get(canvas.frames.get(owner)?.id ?? '');
    return isText && !linked.has(id) ? [] : [{ id, lines, shape, frame, centre: { x, y } }];
  });
  return { boxes, arrows };
}
