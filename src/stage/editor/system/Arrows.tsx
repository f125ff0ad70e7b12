import type { ReactNode } from 'react';
import type { PartFlow } from '../../../../workers/core/model/presentation/system.ts';
import { formatNumber } from '../../../base/i18n/format.ts';
import { translateOr, useText, type Translate } from '../../../base/i18n/text.ts';
import { classes } from '../../scene/classes.ts';
import { partOfEnd, topicOfEnd, type Arrow } from './document.ts';
import { curveBetween, type Flow, type Layout } from './layout.ts';

/** An arrow points the way in which requests or messages travel. */
export function flowOf({ part, kind, end }: Arrow): Flow {
  return kind === 'consumes' ? { from: partOfEnd(end), to: part } : { from: part, to: partOfEnd(end) };
}

/** Width of the busiest arrow's band (px). Other bands are in proportion to their rates. */
const BAND_MAX = 18;

function rateText({ rate, failed }: PartFlow, text: Translate): string {
  return failed > 0 ? text('system.failing', { rate: formatNumber(failed, 2) }) : `${formatNumber(rate, 3)}/s`;
}

type Props = {
  readonly arrows: readonly Arrow[];
  readonly flows: readonly PartFlow[];
  readonly layout: Layout;
  readonly downward: boolean;
};

/** The arrows between the cards, with the calls of the trailing window. Screen readers find them in the inspector. */
export function Arrows({ arrows, flows, layout, downward }: Props): ReactNode {
  const text = useText();
  const keyOf = ({ part, kind, end }: Arrow): string => JSON.stringify([part, kind, partOfEnd(end)]);
  const highest = Math.max(...flows.map(({ rate }) => rate));
  const distinct = [...new Map(arrows.map((arrow) => [keyOf(arrow), arrow]))];
  return (
    <svg className="arrows" width={layout.width} height={layout.height} aria-hidden="true">
      {['arrowhead', 'failinghead'].map((id) => (
        <marker key={id} id={id} viewBox="0 0 8 8" refX="8" refY="4" markerWidth="6" markerHeight="6" orient="auto">
          <path d="M0 0l8 4-8 4z" />
        </marker>
      ))}
      {distinct.map(([key, arrow]) => {
        const { from, to } = flowOf(arrow);
        const start = layout.cards.find(({ part }) => part === from);
        const ends = layout.cards.filter(({ part }) => part === to);
        const end = ends.find(({ region }) => region === start?.region) ?? ends[0];
        if (!start || !end) return null;
        const { path, middle: halfway } = curveBetween(start, end, downward);
        // Arrows that fan out cross near their middles, so their figures go at their ends.
        const count = (isOwn: (flow: Flow) => boolean): number =>
          distinct.filter(([, each]) => isOwn(flowOf(each))).length;
        const fansOut =
          !downward &&
          end.x > start.x &&
          count((each) => each.from === from) > 2 &&
          count((each) => each.to === to) === 1;
        const middle = fansOut ? { x: end.x - 24, y: end.y + end.height / 2 } : halfway;
        const topics = arrows.flatMap(
          (each) => (keyOf(each) === key && each.kind !== 'calls' && topicOfEnd(each.end)) || [],
        );
        const flow = flows.find((each) => each.from === from && each.to === to);
        const isFailing = flow !== undefined && flow.failed > 0;
        return (
          <g key={key} className={classes(arrow.kind, { failing: isFailing })} data-from={from} data-to={to}>
            {flow && flow.rate > 0 ? (
              <path
                d={path}
                className="flow"
                style={{
                  strokeWidth: (BAND_MAX * (isFailing ? Math.min(flow.failed, flow.rate) : flow.rate)) / highest,
                }}
              />
            ) : null}
            <path d={path} />
            <text x={middle.x} y={middle.y - (downward ? 2 : 7)}>
              {flow ? rateText(flow, text) : translateOr(`system.arrow.${arrow.kind}`, arrow.kind)}
            </text>
            {flow && flow.retries > 0 ? (
              <text className="retries" x={middle.x} y={middle.y + (downward ? 10 : 15)}>
                {text('system.retries', { rate: formatNumber(flow.retries, 2) })}
              </text>
            ) : null}
            {topics.map((topic, at) => (
              <text key={topic} className="topic" x={middle.x} y={middle.y + (downward ? 10 : 15) + 12 * at}>
                {topic}
              </text>
            ))}
          </g>
        );
      })}
    </svg>
  );
}
