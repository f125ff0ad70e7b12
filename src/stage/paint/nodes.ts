import { select } from 'd3-selection';
import { ownTime } from '../../../workers/core/model/clock.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { labelsAll, type Detail } from '../layout/detail.ts';
import { measureText } from '../labels/forms.ts';
import { measureWords } from './node-labels.ts';
import type { BlockSize } from '../scene/block.ts';
import { textWidth, type Box, type LabelOffset } from '../layout/geometry.ts';
import { MarkGroups } from './mark-groups.ts';
import { moveRing, type Moving } from '../scene/roles.ts';
import { RIM, type NodeMark, type Scene } from '../scene/scene.ts';
import type { NodeAppearance } from '../scene/node-appearance.ts';
import { addRect, addText, addPath } from '../svg.ts';

type Written = {
  readonly appearance: NodeAppearance;
  readonly box: Box;
  readonly detail: Detail;
  readonly body: string;
  readonly moving: Moving | null;
};

/** The layer of the nodes. */
export type NodeLayer = {
  /** Draws the first `count` nodes of the scene; called again when the set of nodes changes. */
  join(scene: Scene, count: number): void;
  /**
   * @param worded the nodes that have labels beside them
   * @param touched the only marks that may have changed; null: all
   * @param until the end of the time budget for redrawing marks that the camera has moved
   */
  draw(
    scene: Scene,
    appearanceOf: (node: NodeMark) => NodeAppearance,
    time: Nanoseconds,
    worded: Iterable<NodeId>,
    touched: ReadonlySet<string> | null,
    until: number,
  ): void;
  readonly marks: MarkGroups<NodeMark>;
};

/** @param above the layer over the nodes, which holds the labels if only some nodes have one */
export function mountNodes(svg: SVGSVGElement, above: SVGSVGElement): NodeLayer {
  const marks = new MarkGroups<NodeMark>(select(svg).append('g').node()!, 'data-node');
  const words = select(above).append('g').attr('aria-hidden', 'true');
  const written = new WeakMap<SVGGElement, Written>();
  const said = new WeakMap<SVGGElement, NodeAppearance['beside']>();
  let hadWords = false;

  return {
    join(scene, count) {
      marks.join(scene.nodes.slice(0, count), scene);
    },
    draw(scene, appearanceOf, time, worded, touched, until) {
      const spoken = labelsAll(scene.detail)
        ? []
        : [...worded].flatMap((id) => {
            const node = scene.node(id);
            const beside = node && appearanceOf(node).beside;
            return beside ? [{ node, beside }] : [];
          });
      marks.draw(scene, touched, until, (element, node) => {
        const appearance = appearanceOf(node);
        const before = written.get(element);
        const same = before?.appearance === appearance && before.box === node.box && before.detail === scene.detail;
        const now = same ? before : write(element, node, scene.detail, appearance, before);
        if (!same) written.set(element, now);
        if (appearance.ring && now.moving) {
          moveRing(
            now.moving,
            appearance.ring,
            ringRadius(node),
            appearance.beside?.block?.says ?? '',
            appearance.clock ? ownTime(appearance.clock, time) : time,
          );
        }
      });
      if (spoken.length === 0 && !hadWords) return;
      hadWords = spoken.length > 0;
      words
        .selectAll<SVGGElement, (typeof spoken)[number]>('g')
        .data(spoken, ({ node }) => node.spec.id)
        .join('g')
        .each(function drawAnew({ node, beside }) {
          // Setting an attribute to the same value still makes the browser lay out the layer again.
          const place = `translate(${node.box.x.toFixed(1)} ${node.box.y.toFixed(1)})`;
          if (this.getAttribute('transform') !== place) this.setAttribute('transform', place);
          if (said.get(this) === beside) return;
          said.set(this, beside);
          select(this).selectChildren().remove();
          drawWords(this, 'lbl halo', beside);
        });
    },
    marks,
  };
}

/** Updates only the parts that have changed since the last draw. */
function write(
  element: SVGGElement,
  node: NodeMark,
  detail: Detail,
  appearance: NodeAppearance,
  before: Written | undefined,
): Written {
  const { box } = node;
  if (appearance.className !== before?.appearance.className) element.setAttribute('class', appearance.className);
  if (appearance.name !== before?.appearance.name) element.setAttribute('aria-label', appearance.name);
  const { beside } = appearance;
  const besideKey = beside
    ? `${beside.text}|${beside.value}|${beside.place.dx},${beside.place.dy}|${JSON.stringify(beside.block)}`
    : '';
  const body = `${node.spec.label}|${detail}|${node.outline}|${box.halfWidth}|${box.halfHeight}|${appearance.selected}|${appearance.focused}|${appearance.badge}|${appearance.role}|${appearance.ring !== null}|${besideKey}`;
  const same = body === before?.body;
  if (!same) drawBody(element, node, detail, appearance);
  if (!same || before.box !== box) put(element, box);
  if (same) return { appearance, box, detail, body, moving: before.moving };
  const moving = appearance.ring && {
    arc: element.querySelector<SVGPathElement>('.timer'),
    says: element.querySelector<SVGTextElement>('.says'),
    written: '',
  };
  return { appearance, box, detail, body, moving };
}

/**
 * A plain dot is positioned by its centre, without a transform: the browser visits every transformed element in each
 * frame that paints anything.
 */
function put(element: SVGGElement, box: Box): void {
  const [x, y] = [box.x.toFixed(1), box.y.toFixed(1)];
  const dot = element.childElementCount === 1 ? element.querySelector('circle') : null;
  if (!dot) return element.setAttribute('transform', `translate(${x} ${y})`);
  element.removeAttribute('transform');
  dot.setAttribute('cx', x);
  dot.setAttribute('cy', y);
}

/** The ring lies between the disc and the links. */
function ringRadius({ disc }: NodeMark): number {
  return disc + (disc > 24 ? 6 : 4.5);
}

function drawBody(element: SVGGElement, node: NodeMark, detail: Detail, appearance: NodeAppearance): void {
  const { halfWidth, halfHeight } = node.box;
  const { disc } = node;
  const group = select(element);
  group.selectChildren().remove();
  // A disc has room around it for a ring.
  const roomy = node.round && disc < halfWidth;
  if (roomy) group.append('circle').attr('class', 'ground').attr('r', halfWidth);
  const outlined = (className: string, grow: number, radius: number): void => {
    if (node.outline === 'diamond') {
      addPath(group, className, diamond(halfWidth + grow * 1.4));
    } else if (node.round) {
      group
        .append('circle')
        .attr('class', className)
        .attr('r', halfWidth + grow);
    } else {
      const right = halfWidth + grow;
      const bottom = halfHeight + grow;
      addRect(group, className, -right, -bottom, 2 * right, 2 * bottom).attr('rx', radius);
    }
  };
  if (detail !== 'dot') outlined('rim', RIM / 2, 10);
  if (appearance.selected) outlined('selr', roomy ? 1 : detail === 'full' ? 5 : 4, detail === 'full' ? 12 : 8);
  if (appearance.focused) {
    addPath(group, 'brackets', brackets(halfWidth + 9, halfHeight + 9));
  }
  if (roomy) drawAround(element, appearance, ringRadius(node));
  const look = node.outline === 'frame' && node.kind.look;
  if (look) addPath(group, `box as-${look}`, looks[look](halfWidth, halfHeight));
  else outlined(node.round ? 'disc' : 'box', node.round ? disc - halfWidth : 0, detail === 'full' ? 8 : 5);
  if (node.inside) drawInside(element, node, appearance.badge);
  if (appearance.beside && labelsAll(detail)) {
    drawWords(element, detail === 'full' ? 'city halo' : 'lbl halo', appearance.beside);
    drawBridge(element, node.box, appearance.beside.place, measureWords(appearance.beside, detail));
  }
}

/** The outlines of frames, by half their width and height. */
const looks = {
  cylinder(x: number, y: number): string {
    const [right, left] = [`a${x} 5 0 0 0 ${2 * x} 0`, `a${x} 5 0 0 0 ${-2 * x} 0`];
    return `M${-x} ${-y}V${y - 2}${right}V${-y}${left}${right}`;
  },
  chip(x: number, y: number): string {
    const pins = [-0.75, -0.45, -0.15, 0.15, 0.45, 0.75].map((at) => `M${at * x - 3} ${-y}v-4h6v4m0 ${2 * y}v4h-6v-4`);
    return `M${-x} ${-y}H${x}V${y}H${-x}z${pins.join('')}`;
  },
};

function diamond(radius: number): string {
  return `M0 ${-radius}L${radius} 0 0 ${radius} ${-radius} 0z`;
}

/** The least disc radii for a larger font, and for a second line (px). */
const LARGE = 30;
const MIDDLE = 20;

/** A box's label is left-aligned with these insets. `high` is the least box height for the normal font (px). */
const BOX_LABEL = { beside: 11, besideNarrow: 7, wide: 70, high: 20, low: 11.5 };

function drawInside(element: SVGGElement, { outline, spec, disc, box }: NodeMark, badge: string): void {
  const group = select(element);
  if (outline === 'frame') {
    // Where the next frame would cover a name's end, only the instance's number stays.
    const label =
      textWidth(spec.label, 13, true) > 2 * box.halfWidth ? spec.label.replace(/.*-(?=\d+$)/, '#') : spec.label;
    const title = badge === '' ? label : `${label} · ${badge}`;
    const width = measureText(title, 13, true);
    const room = 2 * box.halfWidth - 8;
    const x = Math.min(12 - box.halfWidth, -Math.min(width, room) / 2);
    squeezeToFit(addText(group, 'code2', x, Math.min(4.5, 19 - box.halfHeight), title), width, room);
    return;
  }
  if (outline === 'box') {
    const beside = 2 * box.halfWidth >= BOX_LABEL.wide ? BOX_LABEL.beside : BOX_LABEL.besideNarrow;
    const height = 2 * box.halfHeight;
    const size = height >= BOX_LABEL.high ? '' : height >= BOX_LABEL.low ? 'little' : 'tiny';
    addText(group, `code2 ${size}`, beside - box.halfWidth, size === 'tiny' ? 3.6 : 4.5, spec.label);
    return;
  }
  const fits = (letters: number): boolean => textWidth(spec.label, letters, true) <= 2 * disc - 6;
  const size = disc >= LARGE && fits(17) ? 'large' : disc >= MIDDLE && fits(14) ? 'middle' : 'little';
  const twoLines = badge !== '' && disc >= MIDDLE;
  const name = addText(group, outline === 'tag' ? 'code' : `nid ${size}`, 0, twoLines ? -1 : 4.5, spec.label);
  squeezeToFit(name, measureText(spec.label, disc ? 11 : 12, true), 2 * (disc || box.halfWidth - 3) - 2);
  if (!twoLines) return;
  squeezeToFit(addText(group, 'nterm', 0, disc >= LARGE ? 14 : 10, badge), textWidth(badge, 11), 1.6 * disc);
}

function squeezeToFit(text: ReturnType<typeof addText>, width: number, room: number): void {
  if (width > room) text.attr('textLength', room).attr('lengthAdjust', 'spacingAndGlyphs');
}

/** Draws the ring of a running timer, or the leader's halo. */
function drawAround(element: SVGGElement, { role, ring }: NodeAppearance, radius: number): void {
  const group = select(element);
  if (ring) {
    group.append('circle').attr('class', 'timer-rail').attr('r', radius);
    group.append('path').attr('class', 'timer');
  } else if (role === 'solid') group.append('circle').attr('class', 'halo-ring').attr('r', radius);
}

function drawWords(
  element: SVGGElement,
  className: string,
  { text, value, block, place }: NonNullable<NodeAppearance['beside']>,
): void {
  if (block) {
    block.painter.draw(element, text, block, place);
    return;
  }
  const label = addText(select(element), className, place.dx, place.dy, text).attr('text-anchor', place.anchor);
  if (value) {
    label
      .append('tspan')
      .attr('class', 'dst')
      .attr('dx', text ? 2 : null)
      .text(text ? ` ${value}` : value);
  }
}

/** Draws a line from a node to the middle of node and label together, where assistive tools and scripts press it. */
function drawBridge(element: SVGGElement, box: Box, place: LabelOffset, { width, halfHeight, lower }: BlockSize): void {
  const left = place.dx - width * { start: 0, middle: 0.5, end: 1 }[place.anchor];
  const middle = (half: number, from: number, length: number): number =>
    (Math.min(-half, from) + Math.max(half, from + length)) / 2;
  select(element)
    .append('line')
    .attr('class', 'bridge')
    .attr('x2', middle(box.halfWidth, left, width))
    .attr('y2', middle(box.halfHeight, place.dy + lower - halfHeight, 2 * halfHeight));
}

/** Corner brackets around (0, 0). They mark the focus, whereas a ring marks the selection. */
export function brackets(halfWidth: number, halfHeight: number): string {
  const leg = Math.min(9, halfWidth * 0.6, halfHeight * 0.6);
  const [x, y] = [halfWidth, halfHeight];
  return [
    `M${-x} ${-y + leg}V${-y}H${-x + leg}`,
    `M${x - leg} ${-y}H${x}V${-y + leg}`,
    `M${x} ${y - leg}V${y}H${x - leg}`,
    `M${-x + leg} ${y}H${-x}V${y - leg}`,
  ].join('');
}
