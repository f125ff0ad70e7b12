/** Diagrams of draw.io: shapes are nodes, and connectors are edges. */
import { toByteArray } from 'base64-js';
import { Inflate } from 'fflate';
import type { DrawingPosition } from '../../core/model/topology.ts';
import { joined } from '../../wire/joined.ts';
import { BYTES_MAX, placesIn } from '../text/decode.ts';
import { fileError } from '../text/file-error.ts';
import { InputError, shown } from '../text/input-error.ts';
import { parseXml, type XmlElement } from '../text/xml.ts';
import { numberOf, type Attribute } from './attributes.ts';
import { drawingOfCanvas, type Bounds } from './canvas.ts';
import { splitLines, type Drawing } from './drawing.ts';
import { graphOf, LINKS_MAX, NODES_MAX, type Graph, type Note } from './graph.ts';
import type { FoundLink } from './links.ts';

type Cell = {
  readonly id: string;
  readonly label: string;
  readonly lines: readonly string[];
  readonly style: ReadonlyMap<string, string>;
  readonly element: XmlElement;
  /** The attributes from "Edit Data". */
  readonly data: ReadonlyMap<string, string>;
};

const childOf = (element: XmlElement | undefined, tag: string): XmlElement | undefined =>
  element?.children.find((child) => child.tag === tag);

const numberIn = (element: XmlElement | undefined, name: string): number =>
  numberOf(element?.attributes.get(name)) ?? 0;

/** A compressed page is its XML, escaped as in a URL, deflated and in Base64. */
function inflated(text: string): string {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Inflate((piece) => {
    if ((size += piece.length) > BYTES_MAX) throw new InputError('file.too-large', { bytes: size, maximum: BYTES_MAX });
    pieces.push(piece);
  });
  try {
    const bytes = toByteArray(text.replace(/\s/g, ''));
    for (let at = 0; at < bytes.length; at += 16_384) {
      stream.push(bytes.subarray(at, at + 16_384), at + 16_384 >= bytes.length);
    }
    return decodeURIComponent(new TextDecoder().decode(joined(pieces))).normalize('NFC');
  } catch (error) {
    throw error instanceof InputError ? error : fileError('drawio.damaged');
  }
}

function linesOf(html: string): readonly string[] {
  const entities = new Map([
    ['&nbsp;', ' '],
    ['&lt;', '<'],
    ['&gt;', '>'],
    ['&amp;', '&'],
    ['&quot;', '"'],
  ]);
  const plain = html
    .replace(/<(?:br|hr|\/?div|\/?p|\/?li|\/?h\d)\b[^<>]*>/gi, '\n')
    .replace(/<\/?[a-z][^<>]*>/gi, '')
    .replace(/&\w+;/g, (entity) => entities.get(entity) ?? entity);
  return splitLines(plain);
}

/** The shapes of C4 keep their words as data, and `%c4Name%` in the label. */
function withPlaceholders({ attributes }: XmlElement): string {
  const label = attributes.get('label') ?? attributes.get('value') ?? '';
  if (attributes.get('placeholders') !== '1') return label;
  return label.replace(/%(\w+)%/g, (written, name: string) => attributes.get(name)?.slice(0, 200) ?? written);
}

function cellsOf(page: XmlElement): readonly Cell[] {
  const model =
    page.tag === 'mxGraphModel'
      ? page
      : (childOf(page, 'mxGraphModel') ?? (page.text ? parseXml(inflated(page.text)) : undefined));
  return (childOf(model, 'root')?.children ?? []).map((outer) => {
    const element = childOf(outer, 'mxCell') ?? outer;
    const style = (element.attributes.get('style') ?? '').split(';').map((entry) => entry.split('='));
    const lines = linesOf(withPlaceholders(outer));
    return {
      id: outer.attributes.get('id') ?? '',
      label: lines.join(' '),
      lines,
      style: new Map(style.map(([name = '', value = '']) => [name, value])),
      element,
      data: outer === element ? new Map<string, string>() : outer.attributes,
    };
  });
}

const parentOf = ({ element }: Cell): string => element.attributes.get('parent') ?? '';
const isEdge = ({ element }: Cell): boolean => element.attributes.get('edge') === '1';
const isText = ({ style }: Cell): boolean => style.has('text') || style.has('edgeLabel');

/** A longer label is a comment, not a name. */
const isName = ({ label }: Cell): boolean => label !== '' && label.length <= 30;

/** How far a loose end may be from its shape, and a number from its connector (px). */
const [END_REACH, LABEL_REACH] = [12, 40];

/** The deepest nesting of groups. */
const DEPTH_MAX = 20;

function distanceToLine(point: DrawingPosition, from: DrawingPosition, to: DrawingPosition): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const along = Math.min(
    1,
    Math.max(0, ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1)),
  );
  return Math.hypot(point.x - from.x - along * dx, point.y - from.y - along * dy);
}

class Page {
  readonly #cells: ReadonlyMap<string, Cell>;
  /** The shapes' boxes, positioned by their centres. */
  readonly shapes = new Map<Cell, Bounds>();
  /** The shapes that a loose end can touch, the smallest first. */
  readonly #targets: readonly (Bounds & { readonly cell: Cell })[];
  /** Ends that touch a shape without being attached to it. */
  loose = 0;

  constructor(cells: readonly Cell[]) {
    this.#cells = new Map(cells.map((cell) => [cell.id, cell]));
    for (const cell of cells) {
      const parent = this.#cells.get(parentOf(cell));
      if (cell.element.attributes.get('vertex') !== '1' || (parent && isEdge(parent))) continue;
      const geometry = childOf(cell.element, 'mxGeometry');
      const [width, height] = [numberIn(geometry, 'width'), numberIn(geometry, 'height')];
      const { x, y } = this.#onPage(cell, geometry);
      this.shapes.set(cell, { x: x + width / 2, y: y + height / 2, width, height });
    }
    this.#targets = [...this.shapes]
      .flatMap(([cell, { x, y, width, height }]) => (isText(cell) ? [] : { cell, x, y, width, height }))
      .toSorted((a, b) => a.width * a.height - b.width * b.height);
  }

  /** Positions count from the corner of the group. */
  #onPage(cell: Cell, point: XmlElement | undefined): DrawingPosition {
    let [x, y] = [numberIn(point, 'x'), numberIn(point, 'y')];
    let group = this.#cells.get(parentOf(cell));
    for (let depth = 0; group && depth < DEPTH_MAX; depth++, group = this.#cells.get(parentOf(group))) {
      const geometry = childOf(group.element, 'mxGeometry');
      [x, y] = [x + numberIn(geometry, 'x'), y + numberIn(geometry, 'y')];
    }
    return { x, y };
  }

  /** The place of an end that is attached to nothing. */
  pointAt(edge: Cell, end: 'source' | 'target'): DrawingPosition | undefined {
    if (this.#cells.has(edge.element.attributes.get(end) ?? '')) return undefined;
    const point = childOf(edge.element, 'mxGeometry')?.children.find(
      ({ attributes }) => attributes.get('as') === `${end}Point`,
    );
    return point && this.#onPage(edge, point);
  }

  /** The shape to which an end is attached, or else the smallest that it touches. */
  shapeAt(edge: Cell, end: 'source' | 'target'): Cell | undefined {
    const attached = this.#cells.get(edge.element.attributes.get(end) ?? '');
    if (attached) return this.shapes.has(attached) ? attached : undefined;
    const point = this.pointAt(edge, end);
    if (!point) return undefined;
    const { x, y } = point;
    const touched = this.#targets.find(
      (box) => Math.abs(x - box.x) <= box.width / 2 + END_REACH && Math.abs(y - box.y) <= box.height / 2 + END_REACH,
    );
    if (touched) this.loose += 1;
    return touched?.cell;
  }
}

type Connector = { readonly cell: Cell; readonly from: Cell; readonly to: Cell; label: string };

/** Along one axis. This rules out most connectors at a fraction of the cost of their distance. */
const isNear = (at: number, from: number, to: number): boolean =>
  at > Math.min(from, to) - LABEL_REACH && at < Math.max(from, to) + LABEL_REACH;

/** Labels the nearest unlabelled connector with each free-standing number. @returns how many were attached */
function attachNumbers({ shapes }: Page, texts: readonly Cell[], connectors: readonly Connector[]): number {
  const lines = connectors.map((connector) => {
    const [from, to] = [shapes.get(connector.from)!, shapes.get(connector.to)!];
    return { connector, from, to };
  });
  let count = 0;
  for (const text of texts) {
    const point = shapes.get(text)!;
    let [nearest, least]: [Connector | null, number] = [null, LABEL_REACH];
    for (const { connector, from, to } of lines) {
      if (connector.label !== '' || !isNear(point.x, from.x, to.x) || !isNear(point.y, from.y, to.y)) continue;
      const distance = distanceToLine(point, from, to);
      if (distance < least) [nearest, least] = [connector, distance];
    }
    if (nearest) [nearest.label, count] = [text.label, count + 1];
  }
  return count;
}

/** The ends in the order in which the arrow points. */
function orient<End>({ style }: Cell, from: End, to: End) {
  const [atStart, atEnd] = [(style.get('startArrow') ?? 'none') !== 'none', style.get('endArrow') !== 'none'];
  return { ...(atStart && !atEnd ? { from: to, to: from } : { from, to }), directed: atStart !== atEnd };
}

function linkOf({ cell, from, to, label }: Connector, ids: ReadonlyMap<Cell, string>): Omit<FoundLink, 'place'> {
  const { from: source, to: target, directed } = orient(cell, ids.get(from)!, ids.get(to)!);
  const attributes = new Map<string, Attribute>(
    [...cell.data].filter(([name]) => name !== 'label' && name !== 'placeholders'),
  );
  if (label !== '') attributes.set('label', label.replace(/^(\d+),(\d{1,2})$/, '$1.$2'));
  return { source, target, directed, attributes };
}

/** draw.io puts its XML on the clipboard escaped as in a URL. */
function unescaped(text: string): string {
  try {
    return decodeURIComponent(text).normalize('NFC');
  } catch {
    throw fileError('drawio.damaged');
  }
}

function pagesOf(text: string): readonly XmlElement[] {
  const outer = parseXml(text.startsWith('%3C') ? unescaped(text) : text);
  const root = outer.tag === 'svg' ? parseXml(outer.attributes.get('content') ?? '') : outer;
  return root.tag === 'mxfile' ? root.children.filter(({ tag }) => tag === 'diagram') : [root];
}

function readFirstPage(text: string) {
  const pages = pagesOf(text);
  const cells = pages[0] ? cellsOf(pages[0]) : [];
  if (cells.length > 2 * (NODES_MAX + LINKS_MAX)) throw fileError('graph.many-edges', { maximum: LINKS_MAX });
  const page = new Page(cells);
  const labels = new Map(cells.filter(({ label }) => label !== '').map((cell) => [parentOf(cell), cell.label]));
  const edges = cells.filter(isEdge);
  return { pages, cells, page, edges, labelOf: (edge: Cell): string => edge.label || (labels.get(edge.id) ?? '') };
}

/** An icon is named by its stencil or by the file of its picture, and a plain shape by a word of its style. */
function nameShape({ style }: Cell): string {
  const picture = /([\w-]{1,60})\.(svg|png)$/.exec(style.get('image')?.slice(-70) ?? '')?.[1];
  const words = [...style].flatMap(([name, value]) => (value === '' && !/[A-Z]/.test(name) ? name : []));
  const stencil = style.get('resIcon') ?? style.get('prIcon') ?? picture ?? style.get('shape') ?? words.join(' ');
  return stencil.split('.').at(-1)!;
}

/** Reads the first page. @throws InputError */
export function readDrawioDrawing(text: string): Drawing {
  const { pages, page, edges, labelOf } = readFirstPage(text);
  const shapes = [...page.shapes].map(([cell, bounds]) => {
    const shape = nameShape(cell);
    return { ...bounds, id: cell.id, lines: cell.lines, shape, isText: isText(cell) };
  });
  const endOf = (edge: Cell, end: 'source' | 'target') => page.pointAt(edge, end) ?? edge.element.attributes.get(end);
  const arrows = edges.map((edge) => ({
    ...orient(edge, endOf(edge, 'source'), endOf(edge, 'target')),
    label: labelOf(edge),
  }));
  const otherPages = pages.slice(1).map(({ attributes }, at) => attributes.get('name') ?? `${at + 2}`);
  return { ...drawingOfCanvas(shapes, arrows), otherPages };
}

/** Reads the first page. @throws InputError */
export function readDrawio(text: string, name: string): Graph {
  const { pages, cells, page, edges, labelOf } = readFirstPage(text);
  const attachedLines = edges.flatMap((cell): Connector[] => {
    const [from, to] = [page.shapeAt(cell, 'source'), page.shapeAt(cell, 'target')];
    return from && to ? [{ cell, from, to, label: labelOf(cell) }] : [];
  });
  const isRemark = (cell: Cell): boolean => isText(cell) && !isName(cell);
  const connectors = attachedLines.filter(({ from, to }) => !isRemark(from) && !isRemark(to));
  const linked = new Set(connectors.flatMap(({ from, to }) => [from, to]));
  const groups = new Set(cells.map(parentOf));
  const shapes = [...page.shapes.keys()];
  const nodes = shapes.filter((cell) => linked.has(cell) || (!isText(cell) && !groups.has(cell.id) && isName(cell)));
  const numbers = shapes.filter((cell) => !linked.has(cell) && isText(cell) && numberOf(cell.label) !== null);
  const attached = attachNumbers(page, numbers, connectors);
  // The ids of draw.io are random, so labels serve where they can.
  const areNames = new Set(nodes.map(({ label }) => label)).size === nodes.length && nodes.every(isName);
  const ids = new Map(nodes.map((cell) => [cell, areNames ? cell.label : cell.id]));
  const placeIn = placesIn(text);
  const isPlain = pages[0]?.text === '' && !/^%3C|<svg/.test(text);
  const placeOf = ({ element }: Cell) => placeIn(isPlain ? element.offset : 0);
  const graph = graphOf({
    name,
    nodes: nodes.map((cell) => {
      const { x, y } = page.shapes.get(cell)!;
      return {
        id: ids.get(cell)!,
        attributes: new Map<string, Attribute>(Object.entries({ label: cell.label, x, y })),
        place: placeOf(cell),
      };
    }),
    links: connectors.map((connector) => ({ ...linkOf(connector, ids), place: placeOf(connector.cell) })),
    downwards: true,
  });
  const counted = (key: Note['key'], count: number): Note[] =>
    count > 0 ? [{ key, args: { count, page: shown(pages[0]?.attributes.get('name') ?? '') } }] : [];
  const notes = [
    ...counted('warning.drawio-pages', pages.length - 1),
    ...counted('warning.drawio-unconnected', edges.length - connectors.length),
    ...counted('warning.drawio-loose', page.loose),
    ...counted('warning.drawio-numbers', attached),
    ...counted('warning.drawio-stray', numbers.length - attached),
  ];
  return { ...graph, notes: [...notes, ...graph.notes] };
}
