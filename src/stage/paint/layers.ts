import type { Box, Size } from '../layout/geometry.ts';
import { HEAD_ROW, type Detail } from '../layout/detail.ts';

export type Layers = {
  /** The container of all layers, moved as a whole while the camera moves. */
  readonly all: HTMLElement;
  readonly land: SVGPathElement;
  readonly links: SVGSVGElement;
  readonly nodes: SVGSVGElement;
  /** The layers of the links and nodes that are being dragged, each above the static layer of its kind. */
  readonly moving: { readonly links: SVGSVGElement; readonly nodes: SVGSVGElement };
  readonly packets: HTMLCanvasElement;
};

const SVG = 'http://www.w3.org/2000/svg';

/** Browsers draw nothing that is farther than this from the viewport (px). */
const FAR = 10_000;

/** Builds stacked layers for land, links, nodes and packets, so that moving marks do not repaint static ones. */
export function buildLayers(root: HTMLElement): Layers {
  const all = document.createElement('div');
  all.className = 'sheetlayers';
  root.append(all);
  const svg = (className: string): SVGSVGElement => {
    const element = document.createElementNS(SVG, 'svg');
    element.setAttribute('class', `scene ${className}`);
    all.append(element);
    return element;
  };
  const land = document.createElementNS(SVG, 'path');
  land.setAttribute('class', 'land');
  const lands = svg('lands');
  lands.setAttribute('aria-hidden', 'true');
  lands.append(land);
  const links = svg('links');
  const movingLinks = svg('links');
  const nodes = svg('nodes');
  const movingNodes = svg('nodes');
  for (const layer of [links, nodes]) layer.append(ground());
  const packets = document.createElement('canvas');
  packets.className = 'packets';
  packets.setAttribute('aria-hidden', 'true');
  all.append(packets);
  return { all, land, links, nodes, moving: { links: movingLinks, nodes: movingNodes }, packets };
}

/**
 * A transparent area under all marks. Chromium computes the region that blocks scrolling mark by mark, which takes
 * seconds per frame for thousands of marks, unless an earlier area already contains them all.
 */
function ground(): SVGRectElement {
  const rect = document.createElementNS(SVG, 'rect');
  for (const [name, value] of Object.entries({ x: -FAR, y: -FAR, width: 2 * FAR, height: 2 * FAR })) {
    rect.setAttribute(name, String(value));
  }
  rect.setAttribute('fill', 'none');
  return rect;
}

/** The areas covered by the tools, and by the head if it takes more than the one row that `coveredBy` allows for. */
export function coveredByHead({ width, height }: Size, stage: Size): readonly Box[] {
  const tools = { x: (width + stage.width) / 2, y: 28, halfWidth: (stage.width - width) / 2, halfHeight: 24 };
  const head = { x: width / 2, y: height / 2, halfWidth: width / 2, halfHeight: height / 2 };
  return [...(width > 0 && width < stage.width ? [tools] : []), ...(height > HEAD_ROW ? [head] : [])];
}

/** The areas that chips and tools cover, which labels avoid. */
export function coveredBy({ width, height }: Size, detail: Detail): readonly Box[] {
  // Each of two stacked runs has its name before its chips, which then fill the row.
  if (width > 4 * height) return [{ x: width / 2, y: 22, halfWidth: width / 2, halfHeight: 16 }];
  if (detail === 'full') {
    return [
      { x: 160, y: 24, halfWidth: 160, halfHeight: 20 },
      { x: width - 90, y: 28, halfWidth: 90, halfHeight: 24 },
    ];
  }
  return [
    { x: 75, y: 24, halfWidth: 75, halfHeight: 18 },
    { x: width - 78, y: 30, halfWidth: 78, halfHeight: 24 },
  ];
}
