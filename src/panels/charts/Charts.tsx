import { useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Measures } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Selection, Session } from '../../run/state/types.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { Tracks } from './tracks/Tracks.tsx';
import { groupsOf, ofKind, shortNames, type ChartGroup } from './groups.ts';
import { LinesChart } from './drawings/LinesChart.tsx';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { passesFilter, type ChartFilter } from './chart-filter.ts';
import type { ChartSize } from './dimensions.ts';
import { PercentilesChart } from './drawings/PercentilesChart.tsx';
import { ReadersChart } from './drawings/ReadersChart.tsx';
import { SharesChart } from './drawings/SharesChart.tsx';
import { countText, summaryOf, tableOf } from './text-alternatives.ts';
import { useHeight } from '../../base/ui/useMeasured.ts';
import { useInView } from '../../base/util/useInView.ts';
import { useInEachRun } from './useInEachRun.ts';
import { withCluster } from './with-cluster.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useRunName } from '../settings/RunLabel.tsx';
import { Waterfall } from './Waterfall.tsx';
import { NumberTable, TableToggle } from './NumberTable.tsx';
import './charts.css';

const all: ChartFilter = { kind: 'all' };

const nodeIn = (selection: Selection | null): NodeId | null => (selection?.kind === 'node' ? selection.id : null);

/** The hovered node of either run, or else the selected node. */
function useHighlightedNode(runs: readonly RunOnPage[]): NodeId | null {
  const hovered = useInEachRun(runs, ({ hover }) => nodeIn(hover));
  const selected = useInEachRun(runs, ({ selection }) => nodeIn(selection));
  return [...hovered, ...selected].find((node) => node !== null) ?? null;
}

type Props = { readonly session: Session; readonly shown?: ChartFilter };

/** The charts of a run's measurements at the playhead. With two runs, each chart shows both. */
export function Charts({ session, shown = all }: Props): ReactNode {
  const text = useText();
  const runs = useRuns(session);
  const measures = useMeasuresOf(
    runs.map((run) => run.session),
    'charts',
  );
  const names = shortNames([useRunName(runs[0]!.session), useRunName(runs.at(-1)!.session)]);
  // Subscribe, since hiding a layer hides its charts.
  useStore(session.store, ({ hidden }) => hidden);
  const groups = groupsOf(runs, measures, names).filter(({ id }) =>
    passesFilter(id, shown, session.store.getState().info),
  );
  const looked = useHighlightedNode(runs);
  const page = useRef<HTMLElement>(null);
  const room = useHeight(page);
  const low = useMedia(LOW);
  const phone = useMedia(PHONE);
  const fills = useMedia(FILLS) && groups.length === 1;
  const height = fills ? Math.min(TALLEST, Math.max(LOWEST, room - AROUND)) : low ? 138 : 184;
  const headingOf = (group: ChartGroup): ReactNode =>
    phone && ofKind(group, 'lines').some(({ chart }) => chart.warned) ? (
      <Worst runs={runs} measures={measures} />
    ) : null;
  return (
    <section
      ref={page}
      className="drawerpage scrolls charts"
      data-charts={groups.length}
      aria-label={text(runs.length > 1 ? 'drawer.compare' : 'drawer.name.charts')}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
      tabIndex={0}
    >
      {groups.map((group) => (
        <Figure key={group.id} group={group} height={height} looked={looked} heading={headingOf(group)} />
      ))}
      {shown.kind === 'one'
        ? null
        : runs.map(({ letter }, at) => (
            <Waterfall key={letter} requests={measures[at]?.waterfalls ?? []} run={letter && names[at]!} />
          ))}
      {shown.kind === 'one' ? null : <Tracks session={session} />}
    </section>
  );
}

/**
 * The media query for a low drawer, which gets low charts. On a phone the single chart fills its page, within these
 * heights and margins (px), unless the screen is so low that the whole page scrolls.
 */
const LOW = '(min-width: 720px) and (max-width: 1359px)';
const FILLS = '(max-width: 719px) and (min-height: 641px)';
const [LOWEST, TALLEST] = [120, 260];
const AROUND = 46;

type FigureProps = {
  readonly group: ChartGroup;
  readonly height: number;
  readonly looked: NodeId | null;
  /** Replaces the title. */
  readonly heading: ReactNode;
};

function Figure({ group, height, looked, heading }: FigureProps): ReactNode {
  const text = useText();
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const inView = useInView(box);
  const [asTable, setAsTable] = useState(false);
  const { cluster } = group.title.args ?? {};
  const title = withCluster(cluster, text(runtimeKey(group.title.key), group.title.args));
  const summary = summaryOf(group, text);
  return (
    <figure>
      <figcaption>
        {heading ?? <span>{title}</span>}
        <Aside group={group} />
        {asTable ? null : <span className="unseen">{summary}</span>}
        <TableToggle title={title} asTable={asTable} change={setAsTable} />
      </figcaption>
      <div
        ref={box}
        className="paper"
        style={{ minHeight: height }}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a wide table scrolls, also by keyboard
        tabIndex={asTable ? 0 : undefined}
      >
        {!inView ? null : asTable ? (
          <NumberTable caption={summary} {...tableOf(group, text)} />
        ) : (
          <Drawing group={group} size={{ width, height }} looked={looked} />
        )}
      </div>
      <Findings group={group} />
    </figure>
  );
}

/** A text summary of each run's lines. */
function Findings({ group }: { readonly group: ChartGroup }): ReactNode {
  const runs = ofKind(group, 'lines').filter(({ chart }) => chart.findings);
  if (runs.length === 0) return null;
  return (
    <div className="findings">
      {runs.map(({ letter, run, names, chart }) => (
        <NamesContext key={letter} value={names}>
          {chart.findings?.map(({ key, args }, at) => (
            <p key={JSON.stringify([key, args])} className={at === 0 ? 'first' : undefined}>
              {at === 0 && run ? `${run} · ` : null}
              <Text id={runtimeKey(key)} args={args ?? {}} />
            </p>
          ))}
        </NamesContext>
      ))}
    </div>
  );
}

type DrawingProps = { readonly group: ChartGroup; readonly size: ChartSize; readonly looked: NodeId | null };

export function Drawing({ group, size, looked }: DrawingProps): ReactNode {
  switch (group.of[0]!.chart.kind) {
    case 'lines':
      return <LinesChart group={group} size={size} looked={looked} />;
    case 'percentiles':
      return <PercentilesChart group={group} size={size} />;
    case 'shares':
      return <SharesChart group={group} size={size} />;
    case 'readers':
      return <ReadersChart group={group} size={size} markedKey={looked} />;
  }
}

type WorstProps = { readonly runs: readonly RunOnPage[]; readonly measures: readonly (Measures | null)[] };

/** A phone's stage has no room for warnings, so the worst one is shown above its chart. The tab names the chart. */
function Worst({ runs, measures }: WorstProps): ReactNode {
  const place = measures.findIndex((measured) => (measured?.warnings.length ?? 0) > 0);
  const worst = measures[place]?.warnings[0];
  const run = runs[place];
  if (!worst || !run) return null;
  return (
    <NamesContext value={sessionNames(run.session)}>
      <span className="worst">
        <Icon name="warning" size={13} /> {run.letter} <Text id={runtimeKey(worst.key)} args={worst.args ?? {}} />
      </span>
    </NamesContext>
  );
}

/** The number of samples, or the legend of the strokes. */
export function Aside({ group }: { readonly group: ChartGroup }): ReactNode {
  const text = useText();
  const [one, other] = ofKind(group, 'percentiles').map(({ chart }) => chart);
  if (one) {
    const isOne = !other || other.count === one.count;
    return (
      <em className="counts">
        {isOne
          ? countText(one, text)
          : text(runtimeKey(`${one.counted}.both`), { a: formatCount(one.count), b: formatCount(other.count) })}
      </em>
    );
  }
  const marks = ofKind(group, 'lines').find(({ chart }) => chart.marks?.points.some(({ refused }) => refused))?.chart
    .marks;
  if (marks) return <em>{text(runtimeKey(marks.title.key), marks.title.args)}</em>;
  const capacity = ofKind(group, 'shares').some(({ chart }) => chart.bars.some((bar) => bar.capacity !== undefined));
  if (!capacity) return <em />;
  return (
    <em>
      <i className="capacitykey" />
      {text('charts.capacity')}
    </em>
  );
}
