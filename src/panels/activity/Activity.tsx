import { scaleLinear } from 'd3-scale';
import { useLayoutEffect, useRef, useState, type CSSProperties, type ReactNode, type RefObject } from 'react';
import { useStore } from 'zustand';
import type { ActivityRow } from '../../../workers/core/model/presentation/chart.ts';
import { joinNames } from '../../../workers/core/util/names.ts';
import { holdsUntil, windowEndMeasures } from '../charts/window-end-measures.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { TimeRows, type TimeRow } from '../charts/drawings/TimeRows.tsx';
import type { Scale } from '../charts/scales.ts';
import { roundLength, useTimeWindow } from '../charts/time-window.ts';
import { TimeAxis } from '../charts/drawings/TimeAxis.tsx';
import { useHeight } from '../../base/ui/useMeasured.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText } from '../../base/i18n/text.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { classes } from '../../stage/scene/classes.ts';
import { ActivityKey } from './ActivityKey.tsx';
import { Row } from './Row.tsx';
import { haveRoom, heightOf, sizesFor, type Sizes } from './sizes.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import '../charts/charts.css';
import './activity.css';

/** The visible window is the run's length divided by this. */
const PART = 6;

/** A run that ends within that window, and a capture, are shown in full. */
function lengthOf({ store }: Session): number {
  const { info, index } = store.getState();
  const part = info.scenario.horizon * (info.fixed ? 4 / 3 : 1 / PART);
  // The window moves on when the playhead has passed three quarters of it.
  return roundLength(index?.ended ? Math.min(part, (4 * index.time) / 3 + 1) : part);
}

const useAhead = windowEndMeasures(lengthOf, 'activity');

/** When each node waits and works, for one or two runs on one time axis. */
export function Activity({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const runs = useRuns(session);
  const page = useRef<HTMLElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const key = useRef<HTMLDivElement>(null);
  const [whole, keyWidth] = [useWidth(box), useWidth(key)];
  const all = useHeight(page);
  // Subscribe, since the time window may shrink once the end of the run is known.
  useStore(session.store, ({ index }) => index?.ended);
  const drawn = [useRows(runs[0]!.session), useRows(runs.at(-1)!.session)]
    .slice(0, runs.length)
    .map((rows) => rows.map((row) => row.drawn));
  const named = drawn.flat().flatMap(({ name }) => name ?? []);
  // Rows of messages or files are numerous, so a second run below the first would be out of sight.
  const isBeside =
    (named.length > 0 || !haveRoom(drawn, all)) && runs.length > 1 && whole >= runs.length * (NARROW + GAP) - GAP;
  const columns = isBeside ? runs.map((run) => [run]) : [runs];
  const width = Math.floor((whole + GAP) / columns.length) - GAP;
  const height = all - useHeads(box, isBeside ? 1 : runs.length) - (isBeside ? KEY_HEIGHT : 0);
  const stretch = useTimeWindow(session, lengthOf, lastActivity(drawn.flat()));
  const isNarrow = width < NARROW;
  const left = Math.max(isNarrow ? 50 : 74, ...named.map((name) => Math.min(textWidth(name, 13) + 10, width / 4)));
  const x = scaleLinear(
    [stretch.from, stretch.until],
    [left, width - (isNarrow ? 8 : width < WIDE ? SAYS_SHORT : SAYS)],
  );
  const sizes = sizesFor(isBeside ? drawn.slice(0, 1) : drawn, height);
  return (
    <section
      ref={page}
      className={classes('drawerpage scrolls activity', { keyabove: isBeside })}
      aria-label={text('drawer.activity.region')}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
      tabIndex={0}
    >
      <ActivityKey ref={key} session={session} rows={drawn.flat()} />
      <div ref={box} className="activitycolumns" style={{ gap: GAP, '--key-width': `${keyWidth}px` } as CSSProperties}>
        {columns.map((column) => (
          <div key={column[0]?.letter}>
            {column.map((run) => (
              <RunActivity key={run.letter} run={run} x={x} width={width} sizes={sizes} />
            ))}
            <TimeAxis x={x} width={width} session={session} />
          </div>
        ))}
      </div>
    </section>
  );
}

/** When the last bar or mark of some rows ends; infinity while a bar lasts, or before the first. */
export function lastActivity(rows: readonly ActivityRow[]): number {
  const ends = rows.flatMap(({ spans, marks, ladder = [] }) => [
    ...spans.map(({ kind, from, until }) => (kind === 'pauses' ? from : (until ?? Infinity))),
    ...marks.map(({ at }) => at),
    ...ladder.map((packet) => packet.ends),
  ]);
  return ends.length === 0 ? Infinity : ends.reduce((last, end) => Math.max(last, end));
}

/** The height of the headers of the first `runs` runs (px). Their totals may wrap. */
function useHeads(columns: RefObject<HTMLElement | null>, runs: number): number {
  const [height, setHeight] = useState(0);
  useLayoutEffect(() => {
    const heads = [...(columns.current?.querySelectorAll<HTMLElement>('.activityhead') ?? [])].slice(0, runs);
    const observer = new ResizeObserver(() => setHeight(heads.reduce((sum, head) => sum + head.offsetHeight, 0)));
    for (const head of heads) observer.observe(head);
    return () => observer.disconnect();
  }, [columns, runs]);
  return height;
}

/** Below this width (px) there is no room for text beside the drawing. */
const NARROW = 440;
/** From this width on (px), a column has room for the full summaries beside its rows. */
const WIDE = 600;
/** The height of the legend's line above two columns (px). */
const KEY_HEIGHT = 18;
/** The width of the summary beside a row: in a wide column, and in a narrower one (px). */
const [SAYS, SAYS_SHORT] = [196, 132];
/** The gap between two side-by-side runs (px). */
const GAP = 24;

/** Rows of one node are told apart by their names. */
const keyOf = ({ node, name = '' }: ActivityRow): string => joinNames([node, name]);

/** Each row at the playhead, and as drawn, with its future. The set of rows must not depend on that future. */
function useRows(session: Session): readonly (ActivityRow & { readonly drawn: ActivityRow })[] {
  const { activity: now = [], time = 0 } = useMeasures(session, 'activity') ?? {};
  const ahead = new Map(useAhead(session)?.activity?.map((row) => [keyOf(row), row]));
  return now.filter(({ aside }) => !aside).map((row) => ({ ...row, drawn: ahead.get(keyOf(row)) ?? upTo(row, time) }));
}

/** Clips a row's ongoing spans at `time`, for a row whose future is not known yet. */
export function upTo(row: ActivityRow, time: number): ActivityRow {
  return { ...row, spans: row.spans.map((span) => ({ ...span, until: span.until ?? time })) };
}

type RunProps = { readonly run: RunOnPage; readonly x: Scale; readonly width: number; readonly sizes: Sizes };

function RunActivity({ run: { session, letter }, x, width, sizes }: RunProps): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const first = useRuns(session)[0]!.session;
  const above = useMeasures(first, 'activity')?.sums?.map((sum) => JSON.stringify(sum)) ?? [];
  const sums =
    useMeasures(session, 'activity')?.sums?.filter(
      (sum) => session === first || !sum.fixed || !above.includes(JSON.stringify(sum)),
    ) ?? [];
  const rows = useRows(session);
  const nameOf = ({ node, name }: ActivityRow): string => name ?? names.node(node);
  const says = (row: ActivityRow): readonly string[] =>
    row.says.map(({ key, args }) => text(runtimeKey(key), args, names));
  const summary = rows
    .map((row) => text('activity.summary', { node: nameOf(row), says: says(row).join(', ') }))
    .join(' ');
  const ahead = useAhead(session);
  const knownUntil = ahead ? Math.min(holdsUntil(ahead, session.player.chunk()), x.domain()[1]!) : 0;
  const timeRows = rows.map((row): TimeRow => ({
    key: keyOf(row),
    height: heightOf(row.drawn, sizes),
    marks: <Row row={row.drawn} x={x} sizes={sizes} knownUntil={knownUntil} />,
    label: (
      <>
        <span style={{ maxWidth: x.range()[0]! - 6 }}>{nameOf(row)}</span>
        {width < NARROW ? null : (
          <small style={{ width: width - x.range()[1]! - 10 }}>
            {says(row).map((said, place) => (place === 0 ? <b key={said}>{said}</b> : <i key={said}>{said}</i>))}
          </small>
        )}
      </>
    ),
  }));
  return (
    <div className="activityrun">
      <div className="activityhead">
        {letter === null ? null : (
          <h2>
            <RunLabel session={session} />
          </h2>
        )}
        {sums.map(({ key, args }) => (
          <p key={key}>
            <Text id={runtimeKey(key)} args={args ?? {}} />
          </p>
        ))}
      </div>
      <div className="activityrows" style={{ lineHeight: `${sizes.bar + 4}px` }}>
        <TimeRows session={session} x={x} rows={timeRows} summary={summary} knownUntil={knownUntil} />
      </div>
    </div>
  );
}
