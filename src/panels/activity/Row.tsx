import type { ReactNode } from 'react';
import type { ActivityRow } from '../../../workers/core/model/presentation/chart.ts';
import { labelWidth } from '../charts/dimensions.ts';
import type { Scale } from '../charts/scales.ts';
import { useText } from '../../base/i18n/text.ts';
import { translateWord } from '../../stage/scene/node-status.ts';
import { Ladder } from './Ladder.tsx';
import { heightOf, type Sizes } from './sizes.ts';
import { linePath } from '../../base/ui/line-path.ts';

/** The minimum width of a bar, so that a span without duration is visible (px). */
const LEAST = 2;

type Props = {
  readonly row: ActivityRow;
  readonly x: Scale;
  readonly sizes: Sizes;
  /** The row is covered after this time. */
  readonly knownUntil: number;
};

/**
 * A node's activity: hatched is waiting, a thin line is idle, solid is working, a tick is a send, a cross is a loss.
 */
export function Row({ row, x, sizes, knownUntil }: Props): ReactNode {
  const { bar, pitch } = sizes;
  const { spans, marks, line, ladder } = row;
  const sends = marks.filter(({ kind, at }) => kind === 'sends' && at >= x.domain()[0]!);
  const lost = marks.filter(({ kind }) => kind === 'lost');
  const end = x.domain()[1]!;
  const atBar = bar / 2 + 2;
  return (
    <>
      {spans.map((span) => (
        <Span key={`${span.kind} ${span.from}`} span={span} x={x} bar={bar} />
      ))}
      {sends.map(({ at, text }, place) => (
        <g key={`${at} ${text}`} className="sends" transform={`translate(${x(at)} 2)`}>
          <rect x={-1.5} width={3} height={bar} rx={1} />
          {spans.length === 0 && x(Math.min(sends[place + 1]?.at ?? end, knownUntil)) - x(at) > labelWidth(text) + 8 ? (
            <text x={5} y={bar / 2 + 4}>
              {text}
            </text>
          ) : null}
        </g>
      ))}
      {line ? <StepLine line={line} x={x} sizes={sizes} /> : null}
      {ladder ? <Ladder bands={ladder} x={x} top={heightOf(row, sizes) - sizes.ladder} height={sizes.ladder} /> : null}
      {lost.map(({ at, text }) => (
        <path
          key={`${at} ${text}`}
          className="cross"
          d="M-4-4L4 4M4-4L-4 4"
          transform={`translate(${x(at)} ${line ? pitch + 4 : atBar})`}
        />
      ))}
    </>
  );
}

type SpanProps = { readonly span: ActivityRow['spans'][number]; readonly x: Scale; readonly bar: number };

function Span({ span: { kind, from, until, text: word }, x, bar }: SpanProps): ReactNode {
  const text = translateWord(word);
  const [left, right] = [Math.max(x(from), x.range()[0]!), x(until ?? x.domain()[1]!)];
  if (right < left || (kind !== 'works' && right === left)) return null;
  return (
    <g className={kind}>
      {kind === 'pauses' ? (
        <path d={`M${left} ${2 + bar / 2}H${right}`} />
      ) : (
        <rect x={left} y={2} width={Math.max(LEAST, right - left)} height={bar} rx={2} />
      )}
      {right - left > labelWidth(text) + 12 ? (
        <text x={left + 7} y={bar / 2 + 6}>
          {text}
        </text>
      ) : null}
    </g>
  );
}

type LineProps = Pick<Props, 'x' | 'sizes'> & { readonly line: NonNullable<ActivityRow['line']> };

/** The queue's length over time, up to its capacity. */
function StepLine({ line: { points, room }, x, sizes }: LineProps): ReactNode {
  const text = useText();
  const top = sizes.pitch + 4;
  const bottom = sizes.pitch + sizes.line - 3;
  const most = Math.max(room, ...points.map(([, value]) => value));
  const y = (value: number): number => bottom - ((bottom - top) * value) / most;
  const held = [...points, [x.domain()[1]!, points.at(-1)![1]] as const];
  const steps = linePath(
    held.map(([time, value]) => [x(time), y(value)]),
    'steps',
  );
  return (
    <g className="waitingline">
      <path className="filled" d={`${steps}V${bottom}H${x(points[0]![0]).toFixed(1)}z`} />
      <path className="steps" d={steps} />
      <path className="room" d={`M${x.range()[0]} ${y(room)}H${x.range()[1]}`} />
      <text className="halo" x={x.range()[0]! + 6} y={top + 13}>
        {text('activity.room', { room })}
      </text>
    </g>
  );
}
