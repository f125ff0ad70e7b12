import { select } from 'd3-selection';
import type { LinkId } from '../../../workers/core/model/topology.ts';
import {
  angleAt,
  lengthOf,
  lineOf,
  looseEnd,
  pathOf,
  piece,
  pointAt,
  type Box,
  type Curve,
  type Point,
} from '../layout/geometry.ts';
import { crackScale } from '../layout/detail.ts';
import { brackets } from './nodes.ts';
import type { LinkLabel } from './link-labels.ts';
import { MarkGroups } from './mark-groups.ts';
import type { LinkMark, Scene } from '../scene/scene.ts';
import type { LinkAppearance } from '../scene/link-appearance.ts';
import { addPath, turnedAt } from '../svg.ts';

/** A cost or a loss rate written on a link. */
type LinkText = LinkLabel & { readonly box: Box };

type Written = {
  readonly appearance: LinkAppearance;
  readonly curve: Curve;
  readonly scale: number;
  readonly inSheet: number | null;
  readonly until: number;
};

/** The layer of the links. */
export type LinkLayer = {
  join(scene: Scene, count: number): void;
  /**
   * @param inSheet the links whose cut is drawn elsewhere, and its place on them
   * @param touched the only marks that may have changed; null: all
   * @param deadline the end of the time budget for redrawing marks that the camera has moved
   */
  draw(
    scene: Scene,
    appearanceOf: (link: LinkMark) => LinkAppearance,
    inSheet: ReadonlyMap<LinkId, number>,
    touched: ReadonlySet<string> | null,
    deadline: number,
  ): void;
  readonly marks: MarkGroups<LinkMark>;
  drawTexts(texts: readonly LinkText[]): void;
};

/** The links per node from which a network counts as dense: its lines would hide the packets. */
const DENSE = 8;

/** The path of a crack around (0, 0), across a horizontal link. */
const CRACK = 'M-3-32L9-12 1 1 10 16 0 34-6 17-9 3-6-11z';
const CRACK_EDGE = 'M-3-32L-6-11-9 3-6 17 0 34';
const CRACK_LINE = 'M0-24l2 13-6 13 6 13-1 11';

export function mountLinks(svg: SVGSVGElement): LinkLayer {
  const links = select(svg).append('g');
  const texts = select(svg).append('g').attr('class', 'linktexts').attr('aria-hidden', 'true');
  const marks = new MarkGroups<LinkMark>(links.node()!, 'data-link');
  const written = new WeakMap<SVGGElement, Written>();
  let shown: readonly LinkText[] = [];

  return {
    join(scene, count) {
      links.classed('dense', scene.links.length >= DENSE * scene.nodes.length);
      marks.join(scene.links.slice(0, count), scene);
    },
    draw(scene, appearanceOf, sheet, touched, deadline) {
      const scale = crackScale(scene.detail);
      marks.draw(scene, touched, deadline, (element, link) => {
        const appearance = appearanceOf(link);
        const before = written.get(element);
        const inSheet = sheet.get(link.spec.id) ?? null;
        const until = link.line?.tail ?? 1;
        if (
          before?.appearance === appearance &&
          before.curve === link.curve &&
          before.scale === scale &&
          before.inSheet === inSheet &&
          before.until === until
        ) {
          return;
        }
        if (appearance.className !== before?.appearance.className) element.setAttribute('class', appearance.className);
        if (appearance.name !== before?.appearance.name) element.setAttribute('aria-label', appearance.name);
        // The opening animation runs once, and not again after a drag. Among hundreds of links it is skipped, since the
        // browser would have to composite all of them again.
        const opens = appearance.opening && before?.appearance !== appearance && scene.detail !== 'dot';
        drawBody(
          element,
          link.curve,
          until,
          inSheet === null ? appearance : { ...appearance, cut: inSheet },
          scale,
          inSheet !== null ? null : opens ? 'opening' : 'open',
        );
        drawArrow(element, link, scale);
        written.set(element, { appearance, curve: link.curve, scale, inSheet, until });
      });
    },
    drawTexts(list) {
      const isSame = ({ box, text, strong }: LinkText, at: number): boolean =>
        box === shown[at]?.box && text === shown[at].text && strong === shown[at].strong;
      if (list.length === shown.length && list.every(isSame)) return;
      shown = list;
      texts
        .selectAll<SVGTextElement, LinkText>('text')
        .data(list, (item) => item.link.spec.id)
        .join('text')
        .attr('class', (item) => (item.strong ? 'cost halo on' : 'cost halo'))
        .attr('x', (item) => item.box.x.toFixed(1))
        .attr('y', (item) => (item.box.y + item.size * 0.36).toFixed(1))
        .style('font-size', (item) => `${item.size}px`)
        // Larger text needs a wider halo to stand out from its line.
        .style('stroke-width', (item) => `${Math.max(4, item.size * 0.6)}px`)
        .text((item) => item.text);
    },
    marks,
  };
}

/**
 * @param until the fraction at which the queue at the link's end begins
 * @param crack how the link's own crack is drawn; null if it has none
 */
function drawBody(
  element: SVGGElement,
  curve: Curve,
  until: number,
  appearance: LinkAppearance,
  scale: number,
  crack: 'opening' | 'open' | null,
): void {
  if (appearance.cut === null && !appearance.selected && !appearance.focused) {
    if (appearance.folded) drawFolded(element, curve);
    else drawWhole(element, curve, until);
    return;
  }
  const whole = pathOf(curve);
  const seen = until < 1 ? pathOf(piece(curve, 0, until)) : whole;
  const group = select(element);
  group.selectChildren().remove();
  addPath(group, 'hit', whole);
  const cut = appearance.cut === null ? null : { at: appearance.cut, gap: gapOf(curve, appearance.cut, 19 * scale) };
  const gap = appearance.oneWay === null ? (cut?.gap ?? null) : null;
  const remaining = gap
    ? pathOf(piece(curve, 0, gap.start)) + pathOf(piece(curve, gap.end, Math.max(gap.end, until)))
    : seen;
  if (appearance.selected) {
    addPath(group, 'selring', remaining);
    addPath(group, 'selgap', remaining);
  }
  addPath(group, 'net', gap ? remaining + looseEnd(curve, gap.start) + looseEnd(curve, gap.end) : seen);
  if (cut && crack) {
    const angle = upright(angleAt(curve, cut.at));
    const place = pointAt(curve, cut.at);
    if (appearance.oneWay === null) drawCrack(element, place, angle, scale, crack === 'opening');
    else drawOneWay(element, place, angleAt(curve, cut.at) + (appearance.oneWay === 1 ? Math.PI : 0), scale);
  }
  if (appearance.focused) {
    const middle = pointAt(curve, 0.5);
    addPath(group, 'brackets', brackets(18, 12)).attr('transform', turnedAt(middle, upright(angleAt(curve, 0.5))));
  }
}

/** The fast path for an intact link without attention: two lines, which are reused when the link moves. */
function drawWhole(element: SVGGElement, curve: Curve, until: number): void {
  const whole = lineOf(curve);
  const seen = until < 1 ? lineOf(piece(curve, 0, until)) : whole;
  const [hit, net] = element.children;
  if (hit?.tagName === whole.tag && net?.tagName === seen.tag && element.children.length === 2) {
    hit.setAttribute(whole.attribute, whole.value);
    net.setAttribute(seen.attribute, seen.value);
    return;
  }
  const group = select(element);
  group.selectChildren().remove();
  group.append(whole.tag).attr('class', 'hit').attr(whole.attribute, whole.value);
  group.append(seen.tag).attr('class', 'net').attr(seen.attribute, seen.value);
}

/** The head of a one-way link, at the rim of the node to which it leads. */
function drawArrow(element: SVGGElement, { spec, curve }: LinkMark, scale: number): void {
  if (!spec.oneWay) return;
  addPath(select(element), 'arrowhead', 'M0 0L-14-6V6z').attr(
    'transform',
    turnedAt(pointAt(curve, 1), angleAt(curve, 1), scale),
  );
}

/** A folded link keeps a stub of this length at each end (px). */
const STUB = 26;

/** Draws two stubs, and between them a trace that CSS reveals on hover or while the user cuts links. */
function drawFolded(element: SVGGElement, curve: Curve): void {
  const share = Math.min(0.5, STUB / (lengthOf(curve) || 1));
  const group = select(element);
  group.selectChildren().remove();
  addPath(group, 'hit', pathOf(curve));
  addPath(group, 'net folded', pathOf(curve));
  addPath(group, 'net', pathOf(piece(curve, 0, share)) + pathOf(piece(curve, 1 - share, 1)));
}

type Gap = { readonly start: number; readonly end: number };

/** The fractions between which a cut link is not drawn. Even a short link keeps two stubs. */
function gapOf(curve: Curve, at: number, half: number): Gap {
  const share = Math.min(half / (lengthOf(curve) || 1), 0.3);
  return { start: Math.max(0.02, at - share), end: Math.min(0.98, at + share) };
}

function drawCrack(element: SVGGElement, place: Point, angle: number, scale: number, opening: boolean): void {
  const crack = select(element)
    .append('g')
    .attr('transform', turnedAt(place, angle, scale))
    .append('g')
    .attr('class', opening ? 'cracks opening' : 'cracks');
  addPath(crack, 'crack', CRACK);
  addPath(crack, 'crackedge', CRACK_EDGE);
  addPath(crack, 'crackline', CRACK_LINE);
}

/** A one-way cut: a bar on the right-hand side of the blocked direction, and an arrow for that direction. */
function drawOneWay(element: SVGGElement, place: Point, angle: number, scale: number): void {
  const mark = select(element)
    .append('g')
    .attr('class', 'oneway')
    .attr('transform', turnedAt(place, angle, Math.max(scale, 0.7)));
  addPath(mark, 'crack', 'M0 0L5 6 0 12 5 20 0 26-4 17-2 9z');
  addPath(mark, 'crackline', 'M1 4l2 6-4 7 3 6');
  addPath(mark, 'barred', 'M-26 9H-9M-14 5l5 4-5 4');
}

/** Adds half a turn to an angle at which the drawing would be upside down. */
function upright(angle: number): number {
  if (angle > Math.PI / 2) return angle - Math.PI;
  return angle <= -Math.PI / 2 ? angle + Math.PI : angle;
}
