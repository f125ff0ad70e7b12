import type { ReactNode } from 'react';
import type { Chart } from '../../../workers/core/model/presentation/chart.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import { useMeasures, useMeasuresOf } from '../../run/state/measures.ts';
import { useRuns } from '../../run/state/runs.ts';
import { Aside, Drawing } from '../charts/Charts.tsx';
import { groupsOf } from '../charts/groups.ts';
import { summaryOf } from '../charts/text-alternatives.ts';
import { Delays } from '../charts/tracks/Delays.tsx';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { Strips } from '../streams/Streams.tsx';
import { endsIn } from '../streams/strips.ts';
import { useFrame } from '../../run/state/useFrame.ts';

/** The heights of a title, of a connection's strips, and of the lowest chart (px). */
const TITLE = 22;
const STRIPS = 150;
const CHART_MIN = 110;

function withLinesOf(chart: Chart, nodes: readonly string[] | undefined): Chart {
  return nodes && chart.kind === 'lines'
    ? { ...chart, lines: chart.lines.filter(({ name }) => nodes.includes(name)) }
    : chart;
}

/** One chart of one run. The runs of a pair have the same axis. The mark names a line. */
export function StageChart({ session, view, width, height }: StageViewProps): ReactNode {
  const text = useText();
  const sessions = useRuns(session).map((run) => run.session);
  // A chart that the view names is shown even if its layer is hidden.
  const layers = view.id ? { chartLayers: [] } : {};
  const measures = useMeasuresOf(sessions, 'charts').map(
    (all) => all && { ...all, ...layers, charts: all.charts.map((chart) => withLinesOf(chart, view.nodes)) },
  );
  const groups = groupsOf([{ session, letter: null }], [measures[sessions.indexOf(session)] ?? null], []);
  const group = groups.find(({ id }) => id === (view.id ?? id));
  if (!group) return <NothingYet session={session} view={view} ids={groups.map(({ id }) => id)} />;
  const scaledWith = measures.flatMap((measured) => measured?.charts ?? []).filter(({ id }) => id === group.id);
  return (
    <>
      <p className="viewtitle">
        {text(runtimeKey(group.title.key), group.title.args)} <Aside group={group} />
        <span className="unseen">{summaryOf(group, text)}</span>
      </p>
      <Drawing
        group={{ ...group, scaledWith }}
        size={{ width, height: height - TITLE }}
        looked={view.mark?.toString() ?? null}
      />
    </>
  );
}

/** The bytes at both ends of a connection, above the chart of its window. */
export function StageWindow(props: StageViewProps): ReactNode {
  const { session, width, height } = props;
  const frame = useFrame(session);
  const ends = frame && endsIn(frame);
  if (!ends) return <StageChart {...props} />;
  return (
    <>
      <Strips session={session} ends={ends} width={width} />
      {height - STRIPS < CHART_MIN ? null : <StageChart {...props} height={height - STRIPS} />}
    </>
  );
}

export function StageDelays({ session, view }: StageViewProps): ReactNode {
  const delays = useMeasures(session)?.delays;
  return delays ? <Delays session={session} delays={delays} /> : <NothingYet session={session} view={view} />;
}
