import { useEffect, useEffectEvent, useMemo, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { OperationHistory } from '../../../workers/service/contract.ts';
import { actionText } from '../../run/interventions/sentences.ts';
import { formatInstant } from '../../base/i18n/format.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Session } from '../../run/state/types.ts';
import { ticksOf } from '../spacetime/model/ticks.ts';
import { extentOf, following, moved, toX, zoomed, type Extent, type Span } from '../timeline/axis.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { useGestures, walk } from './gestures.ts';
import { OperationBar } from './OperationBar.tsx';
import { OperationDetail } from './OperationDetail.tsx';
import { brokenSince, faultsOf, firstView, pointsOf, rowsOf, type FaultSpan } from './rows.ts';
import { useOperations } from './useOperations.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { DrawerPageEntry } from '../shared/drawer-pages.ts';
import './operations.css';

const ZOOM_STEP = 1.6;
/** The width that an operation needs to be readable (px). */
const READABLE = 120;
/** Pixels between ticks. */
const TICKS_APART = 90;

/** The clients' operations and the faults on one time axis, with the verdict on linearizability and its reason. */
function Operations({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const history = useOperations(session);
  const isComputing = useStore(session.store, ({ index }) => index?.computing ?? true);
  const empty = !history || history.operations.length === 0;
  return (
    <section className="operations" aria-label={text('operations.title')}>
      {empty ? (
        <p className="empty">{text(history && !isComputing ? 'operations.none' : 'operations.reading')}</p>
      ) : (
        <Chart session={session} history={history} />
      )}
    </section>
  );
}

/**
 * The visible time window. It follows the playhead, and the user can zoom and pan it. Until then it fits all
 * operations, including those computed later.
 */
function useSpan({ player }: Session, { operations }: OperationHistory, extent: Extent) {
  const [openedAt] = useState(player.playhead.time);
  const followed = useRef(openedAt);
  const [chosen, setSpan] = useState<Span>();
  const [followedTo, setFollowedTo] = useState<number>();
  const fitted = useMemo(
    () => firstView(operations, followedTo ?? openedAt, Math.max(4, Math.floor(innerWidth / READABLE))),
    [operations, openedAt, followedTo],
  );
  const wanted = chosen ?? (followedTo === undefined ? fitted : following(fitted, extent, followedTo));
  const span = moved(zoomed('time', wanted, extent, wanted.start, 1), extent, 0);
  const follow = useEffectEvent((): void => {
    const { time } = player.playhead;
    if (time === followed.current) return;
    followed.current = time;
    const next = following(span, extent, time);
    if (next === span) return;
    // Following must not fix the zoom, which may have fitted only the operations that were computed by then.
    if (chosen) setSpan(next);
    else setFollowedTo(time);
  });
  useEffect(() => player.onFrame(() => follow()), [player]);
  return { span, setSpan };
}

/** The linearization that explains an operation: each operation's number in it, and when each took effect. */
function useExplanation({ operations, orders }: OperationHistory, shown: number | null) {
  const order = shown === null ? null : (orders[operations[shown]?.order ?? -1] ?? null);
  return useMemo(() => {
    const places = new Map(order?.operations.map((place, at) => [place, at + 1 + order.before]) ?? []);
    return { order, places, points: order ? pointsOf(order, operations) : new Map<number, number>() };
  }, [order, operations]);
}

type ChartProps = { readonly session: Session; readonly history: OperationHistory };

function Chart({ session, history }: ChartProps): ReactNode {
  const text = useText();
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const index = useStore(session.store, (state) => state.index);
  const extent = extentOf('time', index, session.store.getState().info.scenario.horizon);
  const { span, setSpan } = useSpan(session, history, extent);
  const [chosen, setChosen] = useState<number | null>(null);
  const [pointed, setPointed] = useState<number | null>(null);
  const { operations } = history;
  const rows = useMemo(() => rowsOf(operations), [operations]);
  const faults = useMemo(() => faultsOf(index?.marks ?? []), [index?.marks]);
  const shown = pointed ?? chosen;
  const explanation = useExplanation(history, shown);
  const x = (time: number): number => toX(span, width, Math.min(time, span.end + (span.end - span.start)));
  const gestures = useGestures(
    session,
    box,
    span,
    width,
    (factor, at) => setSpan(zoomed('time', span, extent, at, factor)),
    (by) => setSpan(moved(span, extent, by)),
  );
  const zoom = (factor: number): void => setSpan(zoomed('time', span, extent, session.player.playhead.time, factor));
  const names = sessionNames(session);

  const choose = (place: number): void => {
    setChosen(chosen === place ? null : place);
    session.player.pause();
    session.player.seekEvent(operations[place]?.invokedEvent ?? 0);
  };
  const isInView = (from: number, until: number): boolean => from <= span.end && until >= span.start;
  const isShown = (place: number): boolean =>
    isInView(operations[place]!.invokedAt, operations[place]!.returnedAt ?? Infinity);
  const first = rows.flatMap((row) => row.operations).find(({ place }) => isShown(place));
  const reachable = chosen ?? first?.place ?? 0;
  return (
    <>
      <div className="opbar">
        <Verdicts session={session} history={history} />
        <IconButton icon="minus" name={text('operations.zoom-out')} size={14} onClick={() => zoom(ZOOM_STEP)} />
        <IconButton icon="plus" name={text('operations.zoom-in')} size={14} onClick={() => zoom(1 / ZOOM_STEP)} />
      </div>
      <div className="opscroll">
        <div className="opnames" aria-hidden="true">
          {faults.length > 0 ? (
            <div className="opfaultname" style={{ height: heightOf(lanesOf(faults), FAULT_LANE) }}>
              {text('operations.faults')}
            </div>
          ) : null}
          {rows.map(({ client, lanes }) => (
            <div key={client} className="opname" style={{ height: heightOf(lanes, LANE) }}>
              {names.node(client)}
            </div>
          ))}
        </div>
        <div
          ref={box}
          role="presentation"
          className={explanation.order ? 'opchart explaining' : 'opchart'}
          {...gestures}
          onKeyDown={walk}
        >
          <Axis span={span} width={width} />
          {faults.length > 0 ? (
            <div className="opfaults" style={{ height: heightOf(lanesOf(faults), FAULT_LANE) }}>
              {faults
                .filter(({ from, until }) => isInView(from, until))
                .map((fault) => (
                  <FaultBar
                    key={fault.event}
                    fault={fault}
                    left={x(fault.from)}
                    right={x(fault.until)}
                    name={actionText(fault.action, names)}
                    session={session}
                  />
                ))}
            </div>
          ) : null}
          {rows.map((row) => (
            <ClientRow
              key={row.client}
              row={row}
              name={names.node(row.client)}
              operations={operations}
              explanation={explanation}
              x={x}
              width={width}
              isShown={isShown}
              chosen={chosen}
              reachable={reachable}
              choose={choose}
              pointAt={setPointed}
            />
          ))}
          <Now session={session} span={span} width={width} />
        </div>
      </div>
      <OperationDetail history={history} place={shown} />
    </>
  );
}

type RowProps = {
  readonly row: ReturnType<typeof rowsOf>[number];
  readonly name: string;
  readonly operations: OperationHistory['operations'];
  readonly explanation: ReturnType<typeof useExplanation>;
  readonly x: (time: number) => number;
  readonly width: number;
  readonly isShown: (place: number) => boolean;
  readonly chosen: number | null;
  /** The operation at which Tab stops. */
  readonly reachable: number;
  readonly choose: (place: number) => void;
  readonly pointAt: (place: number | null) => void;
};

/** The operations of one client that are in view. */
function ClientRow({
  row,
  name,
  operations,
  explanation: { order, places, points },
  x,
  width,
  isShown,
  chosen,
  reachable,
  choose,
  pointAt,
}: RowProps): ReactNode {
  return (
    <ul className="oprow" aria-label={name} style={{ height: heightOf(row.lanes, LANE) }}>
      {row.operations
        .filter(({ place }) => isShown(place))
        .map(({ place, lane, next }) => (
          <li key={place}>
            <OperationBar
              operation={operations[place]!}
              place={place}
              left={x(operations[place]!.invokedAt)}
              right={x(operations[place]!.returnedAt ?? Infinity)}
              room={(next === null ? width : x(operations[next]!.invokedAt)) - x(operations[place]!.invokedAt)}
              top={lane * LANE}
              point={points.has(place) ? x(points.get(place)!) : null}
              number={places.get(place) ?? null}
              isBlocked={order?.blocked === place}
              isChosen={chosen === place}
              isReachable={place === reachable}
              choose={choose}
              pointAt={pointAt}
            />
          </li>
        ))}
    </ul>
  );
}

/** Whether each key's history is linearizable. A failure is shown muted until the playhead reaches it. */
function Verdicts({ session, history }: ChartProps): ReactNode {
  const violations = useStore(session.store, (state) => state.index?.violations);
  const now = useFrame(session)?.playhead.time ?? 0;
  return (
    <div className="opverdicts">
      {history.keys.map(({ key, verdict }) => {
        const since = verdict === 'violation' ? brokenSince(history, key, violations ?? []) : 0;
        return (
          <span key={key} className={`opverdict ${since > now ? 'later' : verdict}`}>
            <Text id={`operations.verdict.${verdict}`} args={{ key, time: formatInstant(since) }} />
          </span>
        );
      })}
    </div>
  );
}

/** The heights of a lane of operations, and of a lane of faults (px). */
const LANE = 24;
const FAULT_LANE = 16;

function heightOf(lanes: number, lane: number): number {
  return lanes * lane + 6;
}

function lanesOf(faults: readonly FaultSpan[]): number {
  return Math.max(...faults.map(({ lane }) => lane)) + 1;
}

function Axis({ span, width }: { readonly span: Span; readonly width: number }): ReactNode {
  return (
    <div className="opaxis" aria-hidden="true">
      {ticksOf('time', span, width, TICKS_APART).map(({ value, text }) => (
        <span key={value} style={{ left: toX(span, width, value) }}>
          {text} s
        </span>
      ))}
    </div>
  );
}

type FaultProps = {
  readonly fault: FaultSpan;
  readonly left: number;
  readonly right: number;
  readonly name: string;
  readonly session: Session;
};

function FaultBar({ fault, left, right, name, session }: FaultProps): ReactNode {
  const isMoment = fault.until === fault.from;
  return (
    <button
      type="button"
      className={isMoment ? 'opfault moment' : 'opfault'}
      style={{ left, top: fault.lane * FAULT_LANE, width: isMoment ? undefined : Math.max(4, right - left) }}
      title={name}
      onClick={() => session.player.seekEvent(fault.event)}
    >
      {name}
    </button>
  );
}

/** The playhead, and a veil over the future. Both move without React. */
function Now({
  session,
  span,
  width,
}: {
  readonly session: Session;
  readonly span: Span;
  readonly width: number;
}): ReactNode {
  const line = useRef<HTMLDivElement>(null);
  const { player } = session;
  const place = useEffectEvent((): void => {
    if (line.current) line.current.style.transform = `translateX(${toX(span, width, player.playhead.time)}px)`;
  });
  useEffect(() => player.onFrame(() => place()), [player]);
  useEffect(() => place());
  return <div ref={line} className="opnow" aria-hidden="true" />;
}

/** Whether a protocol of the run records its clients' operations. */
function hasClients(session: Session): boolean {
  const { processes } = session.store.getState().info.scenario;
  return processes.some(({ protocol }) => appearanceOf(protocol)?.notes?.['client.invoke'] !== undefined);
}

export const drawerPage: DrawerPageEntry = {
  id: 'operations',
  tab: 'timeline',
  order: 90,
  Body: Operations,
  isOffered: ({ session }) => hasClients(session),
};
