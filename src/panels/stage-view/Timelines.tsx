import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ActivityRow, Lane } from '../../../workers/core/model/presentation/chart.ts';
import { useText } from '../../base/i18n/text.ts';
import { showsAnswer } from '../../run/key-steps/stops.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { lastActivity, upTo } from '../activity/Activity.tsx';
import { ActivityKey } from '../activity/ActivityKey.tsx';
import { Row } from '../activity/Row.tsx';
import { heightOf, sizesFor } from '../activity/sizes.ts';
import { TimeAxis } from '../charts/drawings/TimeAxis.tsx';
import { TimeRows } from '../charts/drawings/TimeRows.tsx';
import { bandsOf } from '../charts/tracks/bands.ts';
import { TrackFigure } from '../charts/tracks/Tracks.tsx';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { storyWindow } from './story-window.ts';

/** The height of the legend, the room for the names of a track's lanes, and for the last tick (px). */
const [KEY, LANE_NAMES, RIGHT] = [40, 78, 26];

/** An axis that holds all key steps. Without any it holds a run that ends, or else a part of it. */
function useStoryAxis(session: Session, now: number, range: readonly [number, number]) {
  const {
    session: { store },
    letter,
  } = useRuns(session)[0]!;
  const steps = useStore(store, ({ keySteps }) => keySteps?.steps) ?? [];
  const end = useStore(store, ({ index, info }) => (index?.ended ? index.time : info.scenario.horizon / 6));
  // The steps of a pair cover both runs. Those of a change may end before the original run has caught up.
  const endsNow = useStore(store, showsAnswer) && letter === null;
  const [first, last] = [steps[0]?.first.time ?? 0, endsNow ? now : (steps.at(-1)?.last.time ?? 0)];
  const { from, until } = storyWindow(last > first ? { from: first, until: last } : { from: 0, until: end }, now);
  return scaleLinear([from, until], range);
}

/** Who works and who waits, up to the playhead. The mark names a row. */
export function StageActivity({ session, view, width, height }: StageViewProps): ReactNode {
  const text = useText();
  const sessions = useRuns(session).map((run) => run.session);
  const ofRuns = useMeasuresOf(sessions, 'activity').map((measures) =>
    (measures?.activity ?? []).filter(({ aside, node }) => !aside && (view.nodes?.includes(node) ?? true)),
  );
  const rows = ofRuns[sessions.indexOf(session)] ?? [];
  const nameOf = ({ node, name }: ActivityRow): string => name ?? sessionNames(session).node(node);
  const left = Math.min(width / 4, Math.max(40, ...ofRuns.flat().map((row) => textWidth(nameOf(row), 13) + 14)));
  const { time } = session.player.playhead;
  const x = useStoryAxis(session, Math.min(time, lastActivity(ofRuns.flat())), [left, width - RIGHT]);
  if (rows.length === 0) return <NothingYet session={session} view={view} />;
  const sizes = sizesFor([rows], height - KEY);
  const drawn = rows.map((row, at) => ({
    key: String(at),
    height: heightOf(row, sizes),
    marks: <Row row={upTo(row, time)} x={x} sizes={sizes} knownUntil={Infinity} />,
    label: (
      <span className={nameOf(row) === String(view.mark) ? 'marked' : undefined} style={{ maxWidth: left }}>
        {nameOf(row)}
      </span>
    ),
  }));
  return (
    <div className="activity keyabove">
      <div className="activityrows" style={{ lineHeight: `${sizes.bar + 4}px` }}>
        <TimeRows session={session} x={x} rows={drawn} summary={text('stage-view.activity')} />
      </div>
      <TimeAxis x={x} width={width} session={session} />
      <ActivityKey session={session} rows={rows} />
    </div>
  );
}

/** The time after which a lane is empty, and the axis stops following the playhead; Infinity if it has no end. */
function endOf(lane: Lane): number {
  if (lane.kind === 'spans') return lane.spans.at(-1)?.until ?? Infinity;
  return lane.kind === 'marks' ? (lane.marks.at(-1) ?? 0) : Infinity;
}

/** One track of the charts, such as who leads or which probes arrive. */
export function StageTrack({ session, view, width }: StageViewProps): ReactNode {
  const sessions = useRuns(session).map((run) => run.session);
  const ofRuns = useMeasuresOf(sessions, 'tracks').map((measures) => measures?.tracks ?? []);
  const tracks = ofRuns[sessions.indexOf(session)] ?? [];
  const track = tracks.find(({ id }) => id === (view.id ?? id));
  const alike = ofRuns.flat().filter(({ id }) => id === track?.id);
  const end = Math.max(0, ...alike.flatMap(({ lanes }) => lanes.map(endOf)));
  const marks = useStore(session.store, ({ index }) => index?.marks) ?? [];
  const x = useStoryAxis(session, Math.min(session.player.playhead.time, end), [LANE_NAMES, width - RIGHT]);
  if (!track) return <NothingYet session={session} view={view} ids={tracks.map(({ id }) => id)} />;
  return (
    <div className="tracks">
      <TrackFigure session={session} track={track} drawn={track} x={x} bands={bandsOf([track], marks)} />
      <TimeAxis x={x} width={width} session={session} />
    </div>
  );
}
