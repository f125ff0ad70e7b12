import type { Search, TriedLink } from '../../../../workers/core/model/presentation/process-view.ts';
import { translate } from '../../../base/i18n/text.ts';
import { along, alongside, measureText } from '../../labels/forms.ts';
import type { LabelForm, LayerLabels } from '../../labels/place.ts';
import { angleAt, lengthOf, pathOf, piece, pointAt, type Box } from '../../layout/geometry.ts';
import type { LinkMark, Scene } from '../../scene/scene.ts';
import { addRect, addText, addPath, turnedAt, type Group } from '../../svg.ts';
import { lengthText } from './format.ts';
import type { FaceSize } from './sizes.ts';

/** Length of the arrow's head (px), and half its width. */
const HEAD = { large: [22, 13], middle: [20, 12], small: [14, 8] } as const;

/** Draws the link being tried as an arrow with its sum beside it, and strikes out the link that it replaces. */
export function drawTried(
  layer: Group,
  scene: Scene,
  { tried }: Search,
  size: FaceSize | null,
): LayerLabels | undefined {
  layer.selectChildren().remove();
  const link = tried && scene.link(tried.link);
  if (!tried || !link) return undefined;
  const forward = link.spec.ends[0] === tried.from;
  for (const id of tried.replaced) {
    const replaced = scene.link(id);
    if (replaced) strike(layer, replaced, replaced.spec.ends[1] === tried.to ? 0.86 : 0.14);
  }
  const [length, half] = HEAD[size?.name ?? 'small'];
  const head = Math.min(0.4, length / (lengthOf(link.curve) || 1));
  const { curve } = link;
  addPath(layer, 'arrow', pathOf(forward ? piece(curve, 0, 1 - head * 0.8) : piece(curve, head * 0.8, 1)));
  const tip = pointAt(curve, forward ? 1 : 0);
  const angle = angleAt(curve, forward ? 1 : 0) + (forward ? 0 : Math.PI);
  addPath(layer, 'arrowhead', `M0 0L${-length} ${half}V${-half}z`).attr('transform', turnedAt(tip, angle));
  if (tried.outcome === 'refused') strike(layer, link, forward ? 0.8 : 0.2);
  return size ? labelSum(layer, scene, tried, link, size) : undefined;
}

/** Strikes out the link of a replaced path. */
function strike(layer: Group, { curve }: LinkMark, at: number): void {
  const { x, y } = pointAt(curve, at);
  addPath(layer, 'strike', `M${x - 7} ${y + 14}L${x + 7} ${y - 14}`);
}

type Part = {
  readonly text: string;
  readonly className: string;
  /** The caption below the number, shown if there is room. */
  readonly unit: string;
};

const relations = { taken: '<', equal: '=', refused: '>' } as const;

/** The parts of `1 + 3 = 4 < 5`, each number with its caption. */
function partsOf({ distance, cost, sum, known, outcome }: TriedLink, from: string, to: string): readonly Part[] {
  const isMore = outcome === 'refused' && sum === known ? '≥' : relations[outcome];
  return [
    { text: lengthText(distance), className: 'number', unit: translate('search.sum.distance', { node: from }) },
    { text: '+', className: 'sign', unit: '' },
    { text: lengthText(cost), className: 'number', unit: `${from}–${to}` },
    { text: '=', className: 'sign', unit: '' },
    {
      text: lengthText(sum),
      className: outcome === 'refused' ? 'number' : 'number won',
      unit: translate('search.sum.new'),
    },
    { text: isMore, className: 'sign', unit: '' },
    { text: lengthText(known), className: 'number', unit: translate('search.sum.known') },
  ];
}

/** The font sizes of the numbers and of their captions (px). */
const LETTERS = { large: [29, 13], middle: [24, 12], small: [16, 0] } as const;

function layOutSum(parts: readonly Part[], name: FaceSize['name']) {
  const [numberSize, captionSize] = LETTERS[name];
  const gap = numberSize * 0.4;
  const widths = parts.map(({ text, unit }) =>
    Math.max(measureText(text, numberSize, true), captionSize ? measureText(unit, captionSize) : 0),
  );
  const halfWidth = widths.reduce((sum, width) => sum + width + gap, gap) / 2;
  const halfHeight = captionSize ? numberSize * 0.85 + captionSize * 0.55 : numberSize * 0.85;
  return { numberSize, captionSize, gap, widths, size: { halfWidth, halfHeight } };
}

/** The label with the tried link's sum. It shrinks rather than cover another link, whose sum it would seem to be. */
function labelSum(layer: Group, scene: Scene, tried: TriedLink, link: LinkMark, { name }: FaceSize): LayerLabels {
  const parts = partsOf(tried, scene.node(tried.from)?.spec.label ?? '', scene.node(tried.to)?.spec.label ?? '');
  const usual = layOutSum(parts, name);
  const small = layOutSum(parts, 'small');
  const way = (fraction: number) => pointAt(link.curve, fraction);
  const gaps = [12, link.ends[0].box.halfHeight + 4];
  const formsOf = ({ size }: SumLayout) =>
    [along(way, size), ...gaps.map((gap) => alongside(way, size, gap))].map((form) => ({
      ...form,
      mustClearLines: true,
    }));
  const usualForms = formsOf(usual);
  const overNodes: LabelForm = { ...along(way, small.size), mayCoverBodies: true };
  const lastResorts = [alongside(way, small.size, 12), overNodes];
  const id = `sum ${tried.link}`;
  return {
    labels: [{ id, priority: 'step', on: tried.link, forms: [...usualForms, ...formsOf(small), ...lastResorts] }],
    draw(placement) {
      const placed = placement.get(id);
      if (placed) drawSum(layer, parts, placed.form < usualForms.length ? usual : small, placed.box);
    },
  };
}

type SumLayout = ReturnType<typeof layOutSum>;

function drawSum(layer: Group, parts: readonly Part[], layout: SumLayout, box: Box): void {
  const { numberSize, captionSize, gap, widths } = layout;
  const { x, y, halfWidth, halfHeight } = box;
  const group = layer.append('g').attr('class', 'sum').attr('transform', `translate(${x} ${y})`);
  addRect(group, null, -halfWidth, -halfHeight, 2 * halfWidth, 2 * halfHeight).attr('rx', 10);
  const baseline = captionSize ? numberSize * 0.35 - captionSize * 0.6 : numberSize * 0.35;
  let left = gap - halfWidth;
  parts.forEach(({ text, className, unit }, at) => {
    const width = widths[at] ?? 0;
    const middle = left + width / 2;
    if (className.includes('won')) {
      addRect(group, 'wins', left - gap / 2, 5 - halfHeight, width + gap, 2 * halfHeight - 10).attr('rx', 5);
    }
    const fontSize = className === 'sign' ? numberSize * 0.75 : numberSize;
    addText(group, className, middle, baseline, text).style('font-size', `${fontSize}px`);
    if (captionSize) {
      addText(group, 'unit', middle, baseline + captionSize * 1.45, unit).style('font-size', `${captionSize}px`);
    }
    left += width + gap;
  });
}
