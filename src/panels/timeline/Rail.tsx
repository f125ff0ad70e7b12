import { useEffect, useEffectEvent, useMemo, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { Mark } from '../../../workers/service/contract.ts';
import { interventionsOf } from '../../run/state/branches.ts';
import { withoutPreviews } from '../../run/state/previews.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { actionText } from '../../run/interventions/sentences.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { translate, useLanguage } from '../../base/i18n/text.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import {
  extentOf,
  following,
  fromX,
  lastKept,
  moved,
  partToX,
  silhouette,
  stretched,
  toX,
  valueAtTime,
  valueOf,
  zoomed,
  MARGIN,
  type AxisKind,
  type Span,
} from './axis.ts';
import { bracketsPath } from './brackets.ts';
import { drawerWindow } from './drawer-window.ts';
import { KeyStepMarks, useStepValues } from './KeyStepMarks.tsx';
import { lanesOf, placeLanes } from './lanes.ts';
import { LANE_DROP, lanePath, Lanes } from './Lanes.tsx';
import { PlayheadSlider } from './PlayheadSlider.tsx';
import { useRailGestures, type PlacedMark } from './useRailGestures.ts';
import { useStoryEnd } from './useStoryEnd.ts';
import { useWidth } from '../../base/ui/useWidth.ts';

/** The rail's height and y positions, and the rate silhouette's height (px). With lanes below it, the rail moves up. */
const HEIGHT = 56;
const RAIL_Y = 31;
const RAIL_Y_WITH_LANES = 21;
const SILHOUETTE = 15;
const CHEVRON_GAP = 18;

/** The timeline of the whole run: its past, its computed future, and the rest. Takes drag, wheel and key input. */
export function Rail({ session }: { readonly session: Session }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  // Render again when the language changes.
  useLanguage();
  const shown = useShallow(({ index, branch, speed, info }: SessionState) => ({
    index,
    current: branch,
    speed,
    horizon: info.scenario.horizon,
  }));
  const branches = useStore(session.store, useShallow(withoutPreviews));
  const { index, current, speed, horizon } = useStore(session.store, shown);
  const kind: AxisKind = speed === 'even' ? 'events' : 'time';
  const whole = extentOf(kind, index, horizon);
  const storyEnd = useStoryEnd(session);
  const stepValues = useStepValues(session, kind);
  const values = stepValues.map(({ value }) => value);
  const extent = { ...whole, end: Math.max(kind === 'time' ? Math.min(whole.end, storyEnd) : whole.end, ...values) };
  const [zoom, setZoom] = useState<{ readonly kind: AxisKind; readonly span: Span } | null>(null);
  const span = zoom?.kind === kind ? zoom.span : stretched(extent.end, values, width);
  const setSpan = (next: Span): void => setZoom(next.end - next.start >= extent.end ? null : { kind, span: next });
  const other = useRuns(session).find((run) => run.session !== session)?.session ?? session;
  const beside = useStore(other.store, interventionsOf);
  const lanes = useMemo(() => lanesOf(branches, current, beside), [branches, current, beside]);
  const y = lanes.length > 0 ? RAIL_Y_WITH_LANES : RAIL_Y;
  const x = (value: number): number => toX(span, width, value);
  const isInView = (placed: { readonly x: number }): boolean =>
    placed.x >= MARGIN - 1 && placed.x <= width - MARGIN + 1;
  const steps = stepValues
    .map(({ at, value }, knot) => ({ at, x: span.knots ? partToX(width, span.knots[knot]!.part) : x(value) }))
    .filter(isInView);
  const marks = useMarks(session, kind)
    .map((each) => ({ ...each, x: x(valueOf(kind, each.mark)) }))
    .filter(isInView);
  const known = Math.min(width - MARGIN, Math.max(MARGIN, x(extent.known)));
  const rail = { session, kind, span, width };
  const gestures = useRailGestures(box, {
    ...rail,
    marks,
    steps,
    zoom: (factor, at) => setSpan(zoomed(kind, span, extent, fromX(span, width, at), factor)),
    move: (by) => setSpan(moved(span, extent, by * (span.end - span.start))),
  });
  // An axis of one run's events cannot show another run's outages.
  const runs = useRuns(session).filter((run) => kind === 'time' || run.session === session);
  const names = sessionNames(session);
  const inView = lanes.map((lane) => ({
    branch: lane.branch,
    name: translate('timeline.branch.other', {
      actions: lane.actions.map((action) => actionText(action, names)).join(' · '),
    }),
    fork: x(valueOf(kind, lane)),
  }));
  const placed = placeLanes(
    inView.filter(({ fork }) => fork >= 0 && fork <= width),
    width,
  );
  return (
    <div ref={box} className="track">
      <svg
        className="scrub"
        width={width}
        height={HEIGHT}
        viewBox={`0 0 ${width} ${HEIGHT}`}
        aria-hidden="true"
        {...gestures}
      >
        <rect className="reach" width={width} height={HEIGHT} />
        {index ? <path className="act" d={silhouette(kind, index, span, width, y - 1, SILHOUETTE)} /> : null}
        {runs.map((run) => (
          <OutageBands key={run.letter ?? ''} run={run} kind={kind} span={span} width={width} y={y} known={known} />
        ))}
        {known < width - MARGIN ? <path className="rail unknown" d={`M${known} ${y}H${width - MARGIN}`} /> : null}
        <path className="rail" d={`M${MARGIN} ${y}H${known}`} />
        <Now {...rail} y={y} follow={zoom ? (value) => setSpan(following(span, extent, value)) : null} />
        <SkippedWait {...rail} y={y} />
        <DrawerBrackets {...rail} y={y} />
        {marks.map(({ mark, session: of, x: at }) => (
          <MarkShape key={`${of === session} ${mark.kind} ${mark.event} ${mark.id}`} mark={mark} x={at} y={y} />
        ))}
        {lastKept(index?.marks ?? none).map((mark) => (
          <path key={mark.id} className="m-more" d={`M${x(valueOf(kind, mark)) + 11} ${y - 6}h13`}>
            <title>{translate('timeline.mark.more')}</title>
          </path>
        ))}
        {placed.map((lane) => (
          <path key={lane.branch} className="rail branch" d={lanePath(lane, y)} />
        ))}
        <KeyStepMarks session={session} steps={steps} y={y} />
      </svg>
      <PlayheadSlider session={session} kind={kind} extent={extent} />
      <Lanes lanes={placed} top={y + LANE_DROP - 12} choose={(branch) => session.switchBranch(branch)} />
    </div>
  );
}

/** The marks of this run, and on a time axis those of the other run. An axis of events shows only its own run. */
function useMarks(session: Session, kind: AxisKind): readonly Omit<PlacedMark, 'x'>[] {
  const other = useRuns(session).find((run) => run.session !== session)?.session ?? session;
  const own = useStore(session.store, (state) => state.index)?.marks ?? none;
  const others = useStore(other.store, (state) => state.index)?.marks ?? none;
  const elsewhere =
    other === session || kind === 'events'
      ? none
      : others.filter((mark) => !own.some(({ time, kind: sort }) => time === mark.time && sort === mark.kind));
  return [...own.map((mark) => ({ mark, session })), ...elsewhere.map((mark) => ({ mark, session: other }))];
}

const none: readonly Mark[] = [];

type BandsProps = Pick<NowProps, 'kind' | 'span' | 'width' | 'y'> & { readonly run: RunOnPage; readonly known: number };

/** An outage is at least this wide (px), so that a short one in a long run is seen. */
const BAND_MIN = 3;
const BAND_HEIGHT = 12;

/**
 * Of two runs, the outages of A lie above the rail and those of B below it. A lasting one reaches the `known` end of the
 * rail (px): one run may be computed less far than the other, and a band that stopped there would read as a recovery.
 */
function OutageBands({ run: { session, letter }, kind, span, width, y, known }: BandsProps): ReactNode {
  const index = useStore(session.store, (state) => state.index);
  const isFinite = useStore(session.store, ({ info }) => Boolean(info.subject?.resultMetrics));
  if (!index || isFinite) return null;
  const x = (time: number): number => toX(span, width, valueAtTime(kind, index, time));
  return index.outages?.map(({ from, to }) => {
    const end = to === null ? Math.max(known, x(Math.max(from, index.time))) : x(to);
    const [left, right] = [Math.max(MARGIN, x(from)), Math.min(width - MARGIN, end)];
    if (right < left) return null;
    return (
      <rect
        key={from}
        className="m-outage"
        x={left}
        y={letter === 'B' ? y : y - BAND_HEIGHT / 2}
        width={Math.max(BAND_MIN, right - left)}
        height={letter ? BAND_HEIGHT / 2 : BAND_HEIGHT}
        rx="2"
      >
        {letter ? <title>{translate('timeline.outage', { run: letter })}</title> : null}
      </rect>
    );
  });
}

/** Skips an unchanged attribute: most frames move the playhead too little to need a repaint. */
function write(element: SVGElement | null, name: string, value: string): void {
  if (element && element.getAttribute(name) !== value) element.setAttribute(name, value);
}

type NowProps = {
  readonly session: Session;
  readonly kind: AxisKind;
  readonly span: Span;
  readonly width: number;
  readonly y: number;
  /** Scrolls a zoomed rail to follow the playhead; null if the whole rail is in view. */
  readonly follow: ((value: number) => void) | null;
};

/** The played part of the rail, and the thumb. Both move in every frame, bypassing React. */
function Now({ session, kind, span, width, y, follow }: NowProps): ReactNode {
  const past = useRef<SVGPathElement>(null);
  const thumb = useRef<SVGGElement>(null);
  const place = useEffectEvent((): boolean => {
    const value = valueOf(kind, session.player.playhead);
    const at =
      Math.round(Math.min(width - MARGIN, Math.max(MARGIN, toX(span, width, value))) * devicePixelRatio) /
      devicePixelRatio;
    const outside = value < span.start || value > span.end;
    write(past.current, 'd', `M${MARGIN} ${y}H${at}`);
    write(thumb.current, 'transform', `translate(${at} ${y})`);
    write(thumb.current, 'visibility', outside ? 'hidden' : 'visible');
    return !outside;
  });
  const move = useEffectEvent((): void => {
    if (!place()) follow?.(valueOf(kind, session.player.playhead));
  });
  // Follow the playhead only when it moves, so that the user can zoom elsewhere.
  useEffect(() => session.player.onFrame(() => move()), [session]);
  useEffect(() => void place());
  return (
    <>
      <path ref={past} className="rail done" />
      <g ref={thumb} className="thumb">
        <circle r="6.5" />
      </g>
    </>
  );
}

type BracketsProps = Omit<NowProps, 'follow'>;

/** Brackets around the span that the drawer's diagram shows. They bypass React, since it follows the playhead. */
function DrawerBrackets({ session, kind, span, width, y }: BracketsProps): ReactNode {
  const path = useRef<SVGPathElement>(null);
  const place = useEffectEvent((): void => {
    const { shown } = drawerWindow(session).getState();
    path.current?.setAttribute(
      'd',
      shown?.kind === kind
        ? bracketsPath(toX(span, width, shown.span.start), toX(span, width, shown.span.end), width, y)
        : '',
    );
  });
  useEffect(() => drawerWindow(session).subscribe(() => place()), [session]);
  useEffect(() => place());
  return <path ref={path} className="win" />;
}

/** Chevrons over the wait that "Auto" is skipping, and a bar at its end. */
function SkippedWait({ session, kind, span, width, y }: BracketsProps): ReactNode {
  const followed = useStore(session.store, (state) => (state.isAuto && state.playing ? state.followed : null));
  const frame = useFrame(session);
  const time = frame?.playhead.time ?? 0;
  const wait = followed?.waits.find(({ from, until }) => from <= time && time < until.time);
  if (!wait || kind !== 'time') return null;
  const [left, right] = [toX(span, width, wait.from), Math.min(width - MARGIN, toX(span, width, wait.until.time))];
  const places = Array.from(
    { length: Math.min(8, (right - left) / CHEVRON_GAP) },
    (_, at) => right - (at + 0.5) * CHEVRON_GAP,
  );
  return <path className="m-skip" d={`M${right} ${y - 9}v18${places.map((x) => `M${x} ${y - 4}l4 4-4 4`).join('')}`} />;
}

type MarkProps = { readonly mark: Mark; readonly x: number; readonly y: number };

function MarkShape({ mark, x, y }: MarkProps): ReactNode {
  switch (mark.kind) {
    case 'intervention':
      return <path className="m-hand" d={`M${x} ${y - 8}l-4.5 -8h9z`} />;
    case 'violation':
      return <path className="m-bad" d={`M${x} ${y - 6}l6 6 -6 6 -6 -6z`} />;
    case 'settled':
      return <path className="m-note" d={`M${x} ${y - 4}v8`} />;
    default:
      return null;
  }
}
