import { select } from 'd3-selection';
import { identifyCondition, type ConditionPeriod } from '../../../../workers/core/model/condition.ts';
import { currentLanguage } from '../../../base/i18n/text.ts';
import { around, measureLine } from '../../labels/forms.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import { drawTexts, type TextLabel } from '../../paint/placer.ts';
import './conditions.css';

const GAPS = [7, 26, 48];

/** Writes each condition beside one of its nodes, and rather beside one that is up. */
export function mountConditions(svg: SVGSVGElement, listConditions: () => readonly ConditionPeriod[]): DrawnLayer {
  const group = select(svg).append('g');
  return {
    draw(scene, frame) {
      const down = new Set(frame.nodes.flatMap(({ spec, up }) => (up ? [] : spec.id)));
      const labels = listConditions().map((condition): TextLabel => {
        const nodes = condition.nodes.toSorted((a, b) => Number(down.has(a)) - Number(down.has(b)));
        const owners = nodes.flatMap((id) => scene.node(id) ?? []);
        const text = condition.label[currentLanguage()];
        const size = measureLine(text, 12, true);
        const forms = owners.map(({ box }) => around(box, size, GAPS));
        return { id: identifyCondition(condition), priority: 'area', forms, owners, text };
      });
      return { labels, draw: (placement) => drawTexts(group, 'condition halo', labels, placement) };
    },
  };
}
