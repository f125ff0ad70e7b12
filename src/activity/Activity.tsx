import { scaleLinear } from 'd3';
import { useRef, type ReactNode } from 'react';
import type { ActivityRow } from '../../workers/model/chart.ts';
import { aheadBy } from '../charts/ahead.ts';
import { useMeasures } from '../charts/measures.ts';
import { Past } from '../charts/Past.tsx';
import type { Scale } from '../charts/scales.ts';
import { roundLength, useStretch } from '../charts/stretch.ts';
import { TimeAxis } from '../charts/TimeAxis.tsx';
import { usePolicyName } from '../controls/usePolicyName.ts';
import { sessionNames } from '../i18n/session-names.ts';
import { Text } from '../i18n/Text.tsx';
import { useText } from '../i18n/text.ts';
import { useRuns, type RunOnPage } from '../simulation/runs.ts';
import type { Session } from '../simulation/types.ts';
import { useWidth } from '../timeline/useWidth.ts';
import { ActivityKey } from './ActivityKey.tsx';
import { LINE, Row, sizesFor } from './Row.tsx';
import '../charts/charts.css';
import './activity.css';

/** So much of a run is shown at once. */
const PART = 6;

/** Of a run that comes to its end before that, all is shown. */
function lengthOf({ store }: Session): number {
  const { info, index } = store.getState();
  const part = info.scenario.horizon / PART;
  // A stretch has three quarters behind the playhead before it moves on.
  return roundLength(index?.ended ? Math.min(part, (4 * index.time) / 3 + 1) : part);
}

const useAhead = aheadBy(lengthOf);

/** Who waits and who works, of one run or of two, on one clock. */
export function Activity({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const runs = useRuns(session);
  const box = useRef<HTMLDivElement>(null);
  const whole = useWidth(box);
  // Rows of messages or files are many: below each other, the second run would be out of sight.
  const isList = useMeasures(session)?.activity?.some(({ name }) => name !== undefined) ?? false;
  const columns = isList && whole >= runs.length * (NARROW + GAP) ? runs.map((run) => [run]) : [runs];
  const width = Math.floor((whole + GAP) / columns.length) - GAP;
  const stretch = useStretch(session, lengthOf);
  const isNarrow = width < NARROW;
  const x = scaleLinear([stretch.from, stretch.until], [isNarrow ? 50 : 74, width - (isNarrow ? 8 : 176)]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <section className="drawerpage scrolls activity" aria-label={text('drawer.activity')} tabIndex={0}>
      <ActivityKey session={session} />
      <div ref={box} className="activitycolumns" style={{ gap: GAP }}>
        {columns.map((column) => (
          <div key={column[0]?.letter}>
            {column.map((run) => <RunActivity key={run.letter} run={run} x={x} width={width} isNarrow={isNarrow} />)}
            <TimeAxis x={x} width={width} session={session} />
          </div>
        ))}
      </div>
    </section>
  );
}

/** Below this width (px) there is no room beside the drawing. */
const NARROW = 480;
/** Between two runs side by side (px). */
const GAP = 24;

/** Rows of one node are told apart by their names. */
const keyOf = ({ node, name = '' }: ActivityRow): string => `${node} ${name}`;

type RunProps = { readonly run: RunOnPage; readonly x: Scale; readonly width: number; readonly isNarrow: boolean };

function RunActivity({ run: { session, letter }, x, width, isNarrow }: RunProps): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const policy = usePolicyName(session);
  const { activity: now = [], sums = [] } = useMeasures(session) ?? {};
  const ahead = useAhead(session)?.activity ?? [];
  // Which nodes are shown is decided at the playhead: it must not hang on what is still to come.
  const rows = now.filter(({ aside }) => !aside).map((row) => ({ ...row, drawn: ahead.find((other) => keyOf(other) === keyOf(row)) ?? row }));
  const sizes = sizesFor(rows.length * useRuns(session).length);
  const heightOf = ({ line }: ActivityRow): number => sizes.pitch + (line ? LINE : 0);
  const nameOf = ({ node, name }: ActivityRow): string => name ?? names.node(node);
  const says = (row: ActivityRow): readonly string[] => row.says.map(({ key, args }) => text(key, args, names));
  const summary = rows.map((row) => text('activity.summary', { node: nameOf(row), says: says(row).join(', ') })).join(' ');
  return (
    <div className="activityrun">
      <div className="activityhead">
        {letter === null ? null : <h2><b>{letter}</b> {policy}</h2>}
        {sums.map(({ key, args }) => <p key={key}><Text id={key} args={args ?? {}} /></p>)}
      </div>
      <div className={sizes.isDense ? 'activityrows dense' : 'activityrows'}>
        <Past session={session} x={x} width={width} height={rows.reduce((sum, { drawn }) => sum + heightOf(drawn), 0)} summary={summary}>
          {rows.map(({ drawn }, at) => (
            <g key={keyOf(drawn)} transform={`translate(0 ${rows.slice(0, at).reduce((sum, row) => sum + heightOf(row.drawn), 0)})`}>
              <Row row={drawn} x={x} sizes={sizes} />
            </g>
          ))}
        </Past>
        <ul className="activitynames">
          {rows.map((row) => (
            <li key={keyOf(row)} style={{ height: heightOf(row.drawn) }}>
              <span>{nameOf(row)}</span>
              {isNarrow ? null : <small>{says(row).map((said, place) => (place === 0 ? <b key={said}>{said}</b> : <i key={said}>{said}</i>))}</small>}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
