import { scaleLinear } from 'd3-scale';
import { useRef, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Course, Reason } from '../../../workers/service/contract.ts';
import { formatCount, formatDuration } from '../../base/i18n/format.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Session } from '../../run/state/types.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { useLayers } from '../shared/useLayers.ts';
import { layerName, layerOf, sentenceOfStep, useWhy, wayIn } from './reasons.ts';
import './layers.css';

/** In px: the distance between lanes, the axis's height, the side margins, and the gap between steps in a lane. */
const [PITCH, AXIS, LEFT, RIGHT, APART] = [30, 22, 150, 40, 22];
/** The minimum width for a label (px). */
const WORDS_MIN = 100;
const [BESIDE, NARROW] = [14, 560];
/** Height of a bar that is a wait (px). */
const WAIT = 12;

const middle = (lane: number): number => lane * PITCH + PITCH / 2 + 5;

/** A step's position in the drawing. `room` is the distance to the next step in its lane. */
type Place = {
  readonly reason: Reason;
  readonly number: number;
  readonly x: number;
  readonly lane: number;
  readonly room: number;
};

/**
 * Draws each protocol layer as a lane, with the causal chain across the lanes. A layer's name toggles the layer, as
 * "Step by" does.
 */
export function Layers({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const answer = useWhy(session);
  const { all, shown } = useLayers(session);
  const hidden = all.filter((layer) => !shown.includes(layer));
  const steps = answer ? wayIn(answer) : [];
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <section className="drawerpage scrolls layers" aria-label={text('drawer.name.layers')} tabIndex={0}>
      <div ref={box} className="layerlanes" style={{ height: (shown.length + 1) * PITCH + AXIS }}>
        {shown.map((layer, lane) => (
          <Layer key={layer} session={session} layer={layer} style={{ top: lane * PITCH }} />
        ))}
        <div className="layerlane" style={{ top: shown.length * PITCH }}>
          <b>{text('why.network')}</b>
        </div>
        {steps.length > 0 ? (
          <CauseLine session={session} steps={steps} course={answer?.course ?? null} shown={shown} width={width} />
        ) : (
          <p>{text('why.none')}</p>
        )}
      </div>
      {hidden.length === 0 ? null : (
        <div className="hiddenlayers">
          {hidden.map((layer) => (
            <Layer key={layer} session={session} layer={layer} />
          ))}
        </div>
      )}
    </section>
  );
}

/** A layer's name, as a button that shows and hides the layer. */
function Layer({
  session,
  layer,
  style,
}: {
  readonly session: Session;
  readonly layer: string;
  readonly style?: CSSProperties;
}): ReactNode {
  const language = useLanguage();
  const { shown, toggle } = useLayers(session);
  return (
    <div className="layerlane" style={style}>
      <button type="button" aria-pressed={shown.includes(layer)} onClick={() => toggle(layer)}>
        <Icon name="eye" size={14} />
        {layerName(layer, language)}
      </button>
    </div>
  );
}

/** Positions the steps by time, the cause first. Nearly simultaneous steps in a lane go side by side. */
function placesOf(steps: readonly Reason[], shown: readonly string[], x: (time: number) => number): readonly Place[] {
  const places: Place[] = [];
  /** The position of the previous step in each lane. */
  const ends = new Map<number, number>();
  for (const [at, reason] of steps.entries()) {
    const layer = layerOf(reason);
    const lane = layer === null ? shown.length : shown.indexOf(layer);
    if (lane < 0) continue;
    const next = ends.get(lane) ?? Infinity;
    const left = Math.min(x(reason.event.time), next - APART);
    ends.set(lane, left);
    places.unshift({ reason, number: at + 1, x: left, lane, room: next - left });
  }
  return places;
}

type CauseLineProps = {
  readonly session: Session;
  readonly steps: readonly Reason[];
  readonly course: Course | null;
  readonly shown: readonly string[];
  readonly width: number;
};

/** One line from the cause to the effect, on an axis in ms after the cause. Steps are numbered as in the list. */
function CauseLine({ session, steps, course, shown, width }: CauseLineProps): ReactNode {
  const violation = useStore(session.store, (state) => state.asked?.violation);
  const playhead = useFrame(session)?.playhead;
  const [effect, cause] = [steps[0]!.event.time, steps.at(-1)!.event.time];
  const x = scaleLinear(
    [cause, Math.max(effect, cause + 1)],
    [LEFT + BESIDE, Math.max(LEFT + 2 * BESIDE, width - RIGHT)],
  );
  const after = scaleLinear([0, (effect - cause) / 1e6], x.range());
  const places = placesOf(steps, shown, x);
  const line = places
    .map((place, at) => (at === 0 ? `M${place.x} ${middle(place.lane)}` : `V${middle(place.lane)}H${place.x}`))
    .join('');
  const foot = (shown.length + 1) * PITCH;
  return (
    <>
      <svg width={width} height={foot + AXIS} aria-hidden="true">
        {after.ticks(width < NARROW ? 3 : 7).map((tick) => (
          <g key={tick} transform={`translate(${after(tick)} 0)`}>
            <path className="grid" d={`M0 0V${foot}`} />
            <text y={foot + 15}>{formatCount(tick)} ms</text>
          </g>
        ))}
        {playhead && playhead.time >= cause && playhead.time <= effect ? (
          <path className="now" d={`M${x(playhead.time)} 0V${foot}`} />
        ) : null}
        {course ? <Bars course={course} shown={shown} cause={cause} x={x} /> : null}
        <path className="because" d={line} />
      </svg>
      {places.map(({ reason, number, x: left, lane, room }, at) => {
        const said = sentenceOfStep(session, reason, number === 1 ? violation : undefined);
        const words = typeof said === 'string' ? said : <Text id={said.key} args={said.args} />;
        // A lane's only step may use the whole lane for its label, left of the line from the previous step.
        const start = places[at - 1]?.x ?? left;
        const isBefore =
          start - LEFT > width - left &&
          places.every((other) => other.lane !== lane || other.number === number) &&
          !course?.spans.some(({ timer }) => timer?.process === shown[lane]);
        const space = (isBefore ? start - LEFT : Math.min(room, width - RIGHT - left)) - BESIDE;
        return (
          <button
            key={number}
            type="button"
            className={reason.event.input.kind === 'intervention' ? 'hand' : undefined}
            style={{ left, top: middle(lane) }}
            aria-current={reason.event.event === playhead?.event ? 'step' : undefined}
            onClick={() => session.player.seekEvent(reason.event.event)}
          >
            <i>{formatCount(number)}</i>
            <span
              className={space < WORDS_MIN ? 'unseen' : undefined}
              style={{ maxWidth: space, ...(isBefore && { left: 'auto', right: left - start + APART, top: -3 }) }}
            >
              {words}
            </span>
          </button>
        );
      })}
    </>
  );
}

type BarsProps = {
  readonly course: Course;
  readonly shown: readonly string[];
  readonly cause: number;
  readonly x: (time: number) => number;
};

/** Bars for the time spent in each layer: waits for timers, and routing until its last new route. */
function Bars({ course: { from: begun, spans, rerouted }, shown, cause, x }: BarsProps): ReactNode {
  const text = useText();
  const bars = [];
  let time = begun;
  for (const { timer, duration } of spans) {
    if (timer?.process) bars.push({ process: timer.process, from: time, to: time + duration, kind: 'wait' });
    time += duration;
  }
  if (rerouted && rerouted.time > cause) {
    bars.push({ process: rerouted.process, from: cause, to: rerouted.time, kind: 'rerouting' });
  }
  return bars
    .filter(({ process }) => shown.includes(process))
    .map(({ process, from, to, kind }) => {
      const [start, end, top] = [x(Math.max(from, cause)), x(to), middle(shown.indexOf(process)) - WAIT / 2];
      return (
        <g key={`${process}/${from}`} className={kind}>
          <rect x={start} y={top} width={Math.max(0, end - start)} height={WAIT} />
          {end - start < WORDS_MIN ? null : (
            <text x={kind === 'wait' ? end - BESIDE : start} y={top - 3}>
              {text(kind === 'wait' ? 'why.waits' : 'why.rerouted', { time: formatDuration(to - from) })}
            </text>
          )}
        </g>
      );
    });
}
