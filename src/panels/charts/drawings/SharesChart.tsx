import type { ReactNode } from 'react';
import { formatAmount } from '../amounts.ts';
import { hueOfRun, ofKind, nodesOf, type ChartGroup, type RunChart } from '../groups.ts';
import { labelWidth, type ChartSize } from '../dimensions.ts';
import { valueScale, type Scale } from '../scales.ts';
import { ChartFrame } from './ChartFrame.tsx';

/** The minimum row height: for one line of text, and for a line for each of two runs (px). */
const LINE = 12;
const TWO_LINES = 22;
/** The distance between two runs' values on one line (px). */
const ASIDE = 38;

/**
 * Each node's share beside its share of the capacity. Run A's bars are outlined; those of run B, or of a single run,
 * are filled.
 */
export function SharesChart({ group, size }: { readonly group: ChartGroup; readonly size: ChartSize }): ReactNode {
  const runs = ofKind(group, 'shares');
  const nodes = nodesOf(runs);
  // Rows that do not fit appear only in the table.
  const most = Math.floor((size.height - 10) / LINE);
  const shown = nodes.length > most ? nodes.slice(0, most - 1) : nodes;
  const hidden = nodes.length - shown.length;
  const charts = [...runs.map(({ chart }) => chart), ...(group.scaledWith ?? [])];
  const bars = charts.flatMap((chart) => (chart.kind === 'shares' ? chart.bars : []));
  const row = Math.max(LINE, Math.min(42.5, (size.height - 10) / Math.max(1, shown.length + Math.sign(hidden))));
  const isTight = runs.length > 1 && row < TWO_LINES;
  const left = Math.max(26, ...nodes.map((node) => labelWidth(nameOf(runs, node)) + 8)) + 4;
  const highest = Math.max(0, ...bars.flatMap(({ part, capacity = 0 }) => [part, capacity]));
  const x = valueScale(highest, 'part', [left, size.width - (isTight ? 92 : 52)]);
  const layout = { runs, height: row, isTight, x, end: size.width - 12 };
  return (
    <ChartFrame size={size} hiddenRows={hidden}>
      {shown.map((node, index) => (
        <Row key={node} node={node} top={6 + index * row} {...layout} />
      ))}
    </ChartFrame>
  );
}

type RowProps = {
  readonly runs: readonly RunChart<'shares'>[];
  readonly node: string;
  readonly top: number;
  readonly height: number;
  /** Whether the bars' values share one line. */
  readonly isTight: boolean;
  readonly x: Scale;
  readonly end: number;
};

/** A node's row: a bar for each run, with a tick at the node's share of the capacity. */
function Row({ runs, node, top, height, isTight, x, end }: RowProps): ReactNode {
  const pitch = Math.min(14, (height - 1) / runs.length);
  const thick = runs.length > 1 ? Math.max(3, pitch - 3) : Math.max(6, Math.min(16, height - 6));
  const first = top + (height - pitch * runs.length) / 2;
  const middle = first + (pitch * runs.length) / 2;
  const capacities = new Set(runs.map(({ chart }) => chart.bars.find((bar) => bar.node === node)?.capacity));
  const [common] = capacities;
  // The tick extends a little beyond its bars, but never into another row.
  const over = Math.max(0, Math.min(2, (height - pitch * runs.length) / 2 - 1.5));
  const light = (lit: string | null): void => {
    for (const { names } of runs) names.light?.(lit);
  };
  return (
    <g onPointerEnter={() => light(node)} onPointerLeave={() => light(null)}>
      <text className="rowname" x={4} y={middle + 4}>
        {nameOf(runs, node)}
      </text>
      {runs.map(({ letter, chart }, index) => {
        const { part = 0, capacity } = chart.bars.find((bar) => bar.node === node) ?? {};
        const center = first + pitch * (index + 0.5);
        const width = Math.max(0, x(part) - x(0));
        return (
          <g key={letter} className={hueOfRun(letter)}>
            {letter === 'A' ? (
              <rect
                className="ba"
                x={x(0) + 0.6}
                y={center - thick / 2 + 0.6}
                width={Math.max(0, width - 1.2)}
                height={thick - 1.2}
                rx={2}
              />
            ) : (
              <rect className="bb" x={x(0)} y={center - thick / 2} width={width} height={thick} rx={2} />
            )}
            <text
              className={`tick end ${hueOfRun(letter)}`}
              x={isTight ? end - (runs.length - 1 - index) * ASIDE : end}
              y={(isTight ? middle : center) + 4}
            >
              {formatAmount(part, 'part')}
            </text>
            {capacity !== undefined && capacities.size > 1 ? (
              <path className="capacity" d={`M${x(capacity)} ${center - pitch / 2}v${pitch}`} />
            ) : null}
          </g>
        );
      })}
      {capacities.size === 1 && common !== undefined ? (
        <path className="capacity" d={`M${x(common)} ${first - over}v${pitch * runs.length + 2 * over}`} />
      ) : null}
    </g>
  );
}

function nameOf(runs: readonly RunChart<'shares'>[], node: string): string {
  return runs[0]?.names.node(node) ?? node;
}
