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
