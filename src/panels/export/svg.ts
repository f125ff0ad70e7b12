/**
 * Converts page elements to one standalone SVG that any viewer opens: styles are inlined, colours are plain, canvases
 * become images, and text stays text.
 */

/** The style properties that a standalone SVG must state inline. */
const written = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'opacity',
  'paint-order',
  'font-family',
  'font-size',
  'font-weight',
  'letter-spacing',
  'text-anchor',
  'dominant-baseline',
] as const;

/** SVG's default values, which can be omitted. */
const usual: { readonly [name: string]: string } = {
  'fill-opacity': '1',
  stroke: 'none',
  'stroke-opacity': '1',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0px',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  opacity: '1',
  'paint-order': 'normal',
  'letter-spacing': 'normal',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
};

/** A one-pixel canvas that converts any CSS colour to RGB. */
const pixel = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
const known = new Map<string, string>();

export function plainColour(colour: string): string {
  const before = known.get(colour);
  if (before !== undefined || !pixel) return before ?? colour;
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha = 0] = pixel.getImageData(0, 0, 1, 1).data;
  const plain =
    alpha === 255 ? `rgb(${red},${green},${blue})` : `rgba(${red},${green},${blue},${(alpha / 255).toFixed(3)})`;
  known.set(colour, plain);
  return plain;
}

/** Characters that XML forbids even when escaped (XML 1.0, section 2.2). */
const forbidden = /(?![\t\n\r])[\p{Cc}\p{Surrogate}\ufffe\uffff]/gu;

export function escaped(text: string): string {
  return text
    .replace(forbidden, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

function attribute(name: string, value: string | number): string {
  return ` ${name}="${escaped(typeof value === 'number' ? String(Math.round(value * 100) / 100) : value)}"`;
}

function isHidden({ display, visibility, opacity, clipPath }: CSSStyleDeclaration): boolean {
  return display === 'none' || visibility === 'hidden' || opacity === '0' || clipPath === 'inset(50%)';
}

/** The patterns that the page's drawings refer to by id. */
export function patterns(): string {
  return [...document.querySelectorAll('pattern')].map((pattern) => `<defs>${styled(pattern)}</defs>`).join('');
}

/** Draws elements at their positions on the page, relative to an origin. */
export class Drawing {
  private readonly left: number;
  private readonly top: number;
  private readonly without: string;
  private readonly scale: number;

  /**
   * @param without a selector of the elements to omit
   * @param scale by which the page has enlarged the elements. They are drawn at the size of their layout.
   */
  constructor({ left, top }: Pick<DOMRect, 'left' | 'top'>, without: string, scale = 1) {
    this.scale = scale;
    this.left = left;
    this.top = top;
    this.without = without;
  }

  of(node: Node): string {
    if (node instanceof Text) return this.words(node);
    if (!(node instanceof Element)) return '';
    const style = getComputedStyle(node);
    if (isHidden(style) || node.matches(this.without)) return '';
    if (node instanceof SVGSVGElement) return this.drawing(node);
    if (node instanceof HTMLCanvasElement) return this.image(node);
    const inside = [...node.childNodes].map((child) => this.of(child)).join('');
    return this.ground(node, style) + (style.contain === 'strict' ? this.clipped(node, inside) : inside);
  }

  private unscaled({ x, y, width, height }: DOMRect): DOMRect {
    return new DOMRect(x / this.scale, y / this.scale, width / this.scale, height / this.scale);
  }

  private clipped(element: Element, inside: string): string {
    const { left, top, width, height } = this.unscaled(element.getBoundingClientRect());
    const box = { x: left - this.left, y: top - this.top, width, height };
    const place = Object.entries(box).map(([name, value]) => attribute(name, value));
    return `<svg${place.join('')}${attribute('viewBox', Object.values(box).join(' '))}>${inside}</svg>`;
  }

  /** The box of an element, where it has a colour or a border of its own. */
  private ground(element: Element, { backgroundColor, borderTopLeftRadius, boxShadow }: CSSStyleDeclaration): string {
    const fill = plainColour(backgroundColor);
    // The page draws borders as inset shadows.
    const [, colour, line = 1] = /(\w+\([^)]*\)) 0px 0px 0px ([\d.]+)px inset/.exec(boxShadow) ?? [];
    const border =
      colour === undefined ? '' : attribute('stroke', plainColour(colour)) + attribute('stroke-width', line);
    if (fill.endsWith(',0.000)') && border === '') return '';
    const { left, top, width, height } = this.unscaled(element.getBoundingClientRect());
    const radius = Math.min(parseFloat(borderTopLeftRadius) || 0, height / 2);
    return `<rect${attribute('x', left - this.left)}${attribute('y', top - this.top)}${attribute('width', width)}${attribute('height', height)}${attribute('rx', radius)}${attribute('fill', fill)}${border}/>`;
  }

  /** Converts a text node line by line, at the positions that the browser has laid out. */
  private words(node: Text): string {
    const { parentElement, data } = node;
    if (!parentElement || data.trim() === '') return '';
    const range = document.createRange();
    const lines: { text: string; left: number; bottom: number; height: number }[] = [];
    // An emoji, or a letter with its accent, has several code units and one box.
    for (const { segment, index } of new Intl.Segmenter().segment(data)) {
      range.setStart(node, index);
      range.setEnd(node, index + segment.length);
      const [box] = [...range.getClientRects()].map((each) => this.unscaled(each));
      if (!box || box.width === 0) continue;
      const line = lines.at(-1);
      if (line && Math.abs(line.bottom - box.bottom) < box.height / 2) line.text += segment;
      else lines.push({ text: segment, left: box.left, bottom: box.bottom, height: box.height });
    }
    const { color, fontFamily, fontSize, fontWeight } = getComputedStyle(parentElement);
    const font = `${attribute('fill', plainColour(color))}${attribute('font-family', fontFamily)}${attribute('font-size', fontSize)}${attribute('font-weight', fontWeight)}`;
    // The baseline lies about a quarter of the font size above the bottom of the box.
    return lines
      .map(
        ({ text, left, bottom, height }) =>
          `<text${attribute('x', left - this.left)}${attribute('y', bottom - this.top - height * 0.23)}${font} xml:space="preserve">${escaped(text)}</text>`,
      )
      .join('');
  }

  private image(canvas: HTMLCanvasElement): string {
    const { left, top, width, height } = this.unscaled(canvas.getBoundingClientRect());
    if (width === 0 || canvas.width === 0) return '';
    return `<image${attribute('x', left - this.left)}${attribute('y', top - this.top)}${attribute('width', width)}${attribute('height', height)} href="${canvas.toDataURL()}"/>`;
  }

  private drawing(svg: SVGSVGElement): string {
    const { left, top, width, height } = this.unscaled(svg.getBoundingClientRect());
    if (width === 0 || height === 0) return '';
    const view = svg.getAttribute('viewBox');
    const inside = [...svg.children].map((child) => styled(child)).join('');
    return `<svg${attribute('x', left - this.left)}${attribute('y', top - this.top)}${attribute('width', width)}${attribute('height', height)}${view === null ? '' : attribute('viewBox', view)}>${inside}</svg>`;
  }
}

/** An SVG element with its computed styles inlined. */
function styled(element: Element): string {
  const style = getComputedStyle(element);
  if ((isHidden(style) && element.localName !== 'pattern') || element.localName === 'title') return '';
  const own = [...element.attributes].filter(
    ({ name }) =>
      !/^(class|style|role|tabindex|id|aria-.*|data-.*|fill|stroke.*|opacity|font-.*|text-anchor|transform|paint-order)$/.test(
        name,
      ),
  );
  const outer = getComputedStyle(element.parentElement ?? element);
  const looks = written.flatMap((name) => {
    const value = style.getPropertyValue(name);
    // Without the attribute, the element would inherit its parent's value.
    if (value === '' || (value === usual[name] && outer.getPropertyValue(name) === value)) return [];
    return [attribute(name, name === 'fill' || name === 'stroke' ? paint(value) : value)];
  });
  // WebKit's computed style does not reflect the attribute.
  const transform = style.transform === 'none' ? element.getAttribute('transform') : style.transform;
  const placed = transform === null ? '' : attribute('transform', transform);
  const id = element.id === '' ? '' : attribute('id', element.id);
  const inside = [...element.childNodes]
    .map((child) => (child instanceof Element ? styled(child) : escaped(child.textContent ?? '')))
    .join('');
  return `<${element.localName}${own.map(({ name, value }) => attribute(name, value)).join('')}${id}${looks.join('')}${placed}>${inside}</${element.localName}>`;
}

/** An SVG paint: a colour, or a reference to a pattern in the exported file. */
function paint(value: string): string {
  const pattern = /url\("?[^"#]*(#[^")]+)"?\)/.exec(value)?.[1];
  if (pattern !== undefined) return `url(${pattern})`;
  return value === 'none' ? value : plainColour(value);
}
