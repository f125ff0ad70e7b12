import { scaleLinear } from 'd3-scale';
import { useEffect, useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Track } from '../../../../workers/core/model/presentation/chart.ts';
import { windowEndMeasures } from '../window-end-measures.ts';
import { useMeasures } from '../../../run/state/measures.ts';
import { TimeRows, type TimeRow } from '../drawings/TimeRows.tsx';
import type { Scale } from '../scales.ts';
import { useTimeWindow, type TimeWindow } from '../time-window.ts';
import { TimeAxis } from '../drawings/TimeAxis.tsx';
import { NamesContext } from '../../../base/i18n/names.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import { Text } from '../../../base/i18n/Text.tsx';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { useRuns, type RunOnPage } from '../../../run/state/runs.ts';
import type { Session } from '../../../run/state/types.ts';
import { drawerWindow } from '../../timeline/drawer-window.ts';
import { useWidth } from '../../../base/ui/useWidth.ts';
import { useHeight } from '../../../base/ui/useMeasured.ts';
import { useInView } from '../../../base/util/useInView.ts';
import { withCluster } from '../with-cluster.ts';
import { Compared } from './Compared.tsx';
import { Delays } from './Delays.tsx';
import { formatFigure } from '../amounts.ts';
import { heights, LaneAxis, LaneMarks } from './LaneDrawing.tsx';
import { bandsOf, listRelated, type TrackPeriod } from './bands.ts';
import { lengthOf, zoomBy } from './length.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { RunLabel } from '../../settings/RunLabel.tsx';
import { NumberTable, TableToggle } from '../NumberTable.tsx';
import './tracks.css';

/** The margins of the drawing (px); the left one holds the lanes' names. Below `NARROW` px, no text fits beside it. */
const [LEFT, RIGHT] = [78, 10];
const NARROW = 500;
/** The minimum chart width for a wider column of findings, and that column's gap to the drawings (px). */
const [ROOMY, GAP] = [860, 24];
const ZOOM = 2;

const useAhead = windowEndMeasures(lengthOf, 'tracks');

/** Each run's tracks on one time axis, and the breakdown of its packets' delays. */
export function Tracks({ session }: { readonly session: Session }): ReactNode {
  const runs = useRuns(session);
  // Subscribe, since another view may change the window's length.
  useStore(drawerWindow(session), ({ lengths }) => lengths.time);
  const stretch = useTimeWindow(session, lengthOf);
  useEffect(() => {
    const shown = drawerWindow(session);
    shown.setState({ shown: { kind: 'time', span: { start: stretch.from, end: stretch.until } } });
    return () => shown.setState({ shown: null });
  }, [session, stretch.from, stretch.until]);
  return (
    <div className="tracks">
      {runs.length > 1 ? (
        <WhereSeen session={session}>
          <Compared runs={runs} />
        </WhereSeen>
      ) : null}
      {runs.map((run) => (
        <WhereSeen key={run.letter} session={session}>
          <RunTracks run={run} stretch={stretch} />
        </WhereSeen>
      ))}
    </div>
  );
}

/** The placeholder height of a track that has not been drawn yet (px). */
const ROOM_MIN = 100;

/** During playback, a track that is scrolled out of view is replaced by a placeholder. */
function WhereSeen({ session, children }: { readonly session: Session; readonly children: ReactNode }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const inView = useInView(box);
  const height = useHeight(box);
  const isAway = useStore(session.store, ({ playing }) => playing && !inView);
  return (
    <div ref={box} style={{ display: 'flow-root', minHeight: isAway ? Math.max(ROOM_MIN, height) : 0 }}>
      {isAway ? null : children}
    </div>
  );
}

const keyOf = (track: Track): string => withCluster(track.cluster, track.id);

type RunProps = { readonly run: RunOnPage; readonly stretch: TimeWindow };

function RunTracks({ run: { session, letter }, stretch }: RunProps): ReactNode {
  const text = useText();
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const measures = useMeasures(session, 'tracks');
  const ahead = useAhead(session)?.tracks ?? [];
  const marks = useStore(session.store, (state) => state.index?.marks) ?? [];
  const tracks = measures?.tracks ?? [];
  const head = width < ROOMY ? 220 : 290;
  const x = scaleLinear(
    [stretch.from, stretch.until],
    [LEFT, Math.max(LEFT + 100, width - RIGHT - (width < NARROW ? 0 : head + GAP))],
  );
  const drawn = (track: Track): Track => ahead.find((other) => keyOf(other) === keyOf(track)) ?? track;
  const bandsBehind = (track: Track) => bandsOf(listRelated(track, tracks).map(drawn), marks);
  return (
    <NamesContext value={sessionNames(session)}>
      {letter === null ? null : (
        <h2>
          <RunLabel session={session} />
        </h2>
      )}
      <div className="trackrun">
        <div
          ref={box}
          className={width < NARROW ? 'tracklist narrow' : 'tracklist'}
          style={{ '--head': `${head}px` } as CSSProperties}
        >
          {measures && tracks.length === 0 ? <p className="empty">{text('tracks.nothing')}</p> : null}
          {tracks.map((track) => (
            <TrackFigure
              key={keyOf(track)}
              track={track}
              drawn={drawn(track)}
              session={session}
              x={x}
              bands={bandsBehind(track)}
            />
          ))}
          {tracks.length === 0 ? null : (
            <div className="trackaxis">
              <div className="trackzoom">
                <IconButton icon="minus" name={text('tracks.longer')} size={14} onClick={() => zoomBy(session, ZOOM)} />
                <IconButton
                  icon="plus"
                  name={text('tracks.shorter')}
                  size={14}
                  onClick={() => zoomBy(session, 1 / ZOOM)}
                />
              </div>
              <TimeAxis x={x} width={x.range()[1]! + RIGHT} session={session} />
            </div>
          )}
        </div>
        {measures?.delays ? <Delays session={session} delays={measures.delays} /> : null}
      </div>
    </NamesContext>
  );
}

type FigureProps = {
  readonly track: Track;
  readonly drawn: Track;
  readonly session: Session;
  readonly x: Scale;
  readonly bands: readonly TrackPeriod[];
};

/** A finding with its arithmetic, beside its marks. The text is as of the playhead; the drawing includes the future. */
export function TrackFigure({ track, drawn, session, x, bands }: FigureProps): ReactNode {
  const text = useText();
  const [asTable, setAsTable] = useState(false);
  const sentence = text(runtimeKey(track.finding.key), track.finding.args, sessionNames(session));
  const finding = withCluster(track.cluster, sentence);
  // Levels are labelled with their values, so they too are as of the playhead.
  const lanes = drawn.lanes.map((lane, at) => {
    const now = track.lanes[at];
    return lane.kind === 'values' && now?.kind === 'values' && now.levels ? { ...lane, levels: now.levels } : lane;
  });
  const rows = lanes.map((lane): TimeRow => ({
    key: lane.name.key,
    height: heights[lane.kind],
    label: <span aria-hidden="true">{text(runtimeKey(lane.name.key), lane.name.args)}</span>,
    grid: <LaneAxis lane={lane} x={x} />,
    marks: <LaneMarks lane={lane} x={x} />,
  }));
  const figures = track.figures.map((figure) => ({
    name: text(runtimeKey(figure.name.key), figure.name.args),
    cells: [formatFigure(figure)],
  }));
  return (
    <figure className="trackfigure">
      <figcaption>
        <h2>{finding}</h2>
        <TableToggle title={finding} asTable={asTable} change={setAsTable} />
        {track.sums.map(({ key, args }) => (
          <p key={key}>
            <Text id={runtimeKey(key)} args={args ?? {}} />
          </p>
        ))}
      </figcaption>
      {asTable ? (
        <NumberTable caption={<span className="unseen">{finding}</span>} columns={[]} rows={figures} />
      ) : (
        <TimeRows session={session} x={x} rows={rows} summary={finding} behind={<Outages bands={bands} x={x} />} />
      )}
    </figure>
  );
}

function Outages({ bands, x }: Pick<FigureProps, 'bands' | 'x'>): ReactNode {
  return bands.map(({ from, until, isByHand }) => {
    const start = Math.max(x.range()[0]!, x(from));
    const width = Math.max(0, x(until ?? x.domain()[1]!) - start);
    return <rect key={from} className={isByHand ? 'outage hand' : 'outage'} x={start} width={width} height="100%" />;
  });
}
