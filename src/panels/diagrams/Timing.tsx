import { useId, type ReactNode } from 'react';
import type { Crossing, MessageDelay, TimingDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import { formatDuration, formatMoment } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { sumOf } from '../delays/DelayParts.tsx';
import { NothingYet } from '../shared/NothingYet.tsx';
import { axisEnd, delayTerms } from './formulas.ts';
import { linkBetween, NodeShape, Wire } from './network.tsx';
import { useNow } from './now.ts';
import { Cross, Formula, Label, Sheet, sizeFor, type DiagramProps, useWords, type Size, type Term } from './Sheet.tsx';

/** The distance between two bars of delays. */
const BAR = 46;

type Scales = { readonly x: (time: number) => number; readonly y: (node: string) => number };

/** Time runs to the right, and a packet is a band from its first bit to its last. */
export function Timing(props: DiagramProps<TimingDiagram>): ReactNode {
  const { session, diagram, view } = props;
  const nodes = diagram.nodes.filter(({ node }) => view.nodes?.includes(node) ?? true);
  if (nodes.length < 2) return <NothingYet session={session} view={view} />;
  return <Drawing diagram={{ ...diagram, nodes }} size={sizeFor(props)} />;
}

type Props = { readonly diagram: TimingDiagram; readonly size: Size };

/** The width of the nodes, and the edges of the plot. */
function marginsOf({ nodes, delays }: TimingDiagram, size: Size, bars: number) {
  const box = size.isNarrow ? 76 : 176;
  const [left, right] = [box + 44, size.width - (delays ? 100 : 30)];
  const top = !delays ? 90 : size.isNarrow ? 170 : nodes.length === 2 ? 160 : 116;
  const bottom = size.height - (delays ? 50 + BAR * bars : 90);
  return { box, left, right, top, bottom };
}

function Drawing({ diagram, size }: Props): ReactNode {
  const now = useNow();
  const clip = useId();
  const { nodes, from, delays } = diagram;
  const rowOf = (id: string): number => nodes.findIndex(({ node }) => node === id);
  const last = nodes.at(-1)!;
  const [earlier, delay] = [diagram.earlier, delays].map((all) => all?.find(({ to }) => to === last.node));
  const crossings = diagram.crossings.filter(
    (each) => rowOf(each.from) >= 0 && rowOf(each.to) >= 0 && each.leaves <= now.time && each.leaves >= from,
  );
  const needed = Math.max(last.span, ...crossings.map(({ ends }) => (delays ? ends : Math.min(ends, now.time)) - from));
  const span = delays ? axisEnd(needed) : needed;
  const { box, left, right, top, bottom } = marginsOf(diagram, size, earlier ? 2 : 1);
  const pitch = (bottom - top) / (nodes.length - 1);
  const scales: Scales = {
    x: (time) => left + ((time - from) / Math.max(1, span)) * (right - left),
    y: (node) => top + rowOf(node) * pitch,
  };
  const playhead = Math.min(size.width, scales.x(now.time));
  const isLast = (one: Crossing) => crossings.findLast(({ link }) => link === one.link) === one;
  return (
    <Sheet {...size}>
      {delays ? <DelayFormula delay={delay} size={size} /> : null}
      {nodes.map(({ node }) => (
        <path key={node} className="lifeline" d={`M${left - 14} ${scales.y(node)}H${size.width - 20}`} />
      ))}
      <clipPath id={clip}>
        <rect width={delays ? size.width : playhead} height={size.height} />
      </clipPath>
      <g clipPath={`url(#${clip})`}>
        {crossings.map((each) => (
          <Band key={each.packet + each.link} crossing={each} {...scales} />
        ))}
        {(delays ? crossings : []).map((each) => (
          <Costs
            key={each.packet + each.link}
            crossing={each}
            isFirst={rowOf(each.from) === 0}
            isLast={isLast(each)}
            {...scales}
          />
        ))}
      </g>
      <Numbers crossings={crossings.length > 1 && delay?.packets !== 1 ? crossings : []} top={top} {...scales} />
      {playhead < size.width - 20 ? <path className="playhead" d={`M${playhead} ${top - 16}V${bottom + 16}`} /> : null}
      {delays || playhead > size.width - 20 ? null : (
        <Label
          className="term end"
          x={Math.min(size.width - 50, playhead + 50)}
          y={size.height - 26}
          size={24}
          text={formatMoment(now.time)}
        />
      )}
      <Path diagram={diagram} x={20 + box / 2} width={box} height={Math.min(54, pitch - 28)} y={scales.y} />
      {delay?.links === 1 && crossings.length === 1 ? <Parts crossing={crossings[0]!} size={size} {...scales} /> : null}
      <Waits diagram={diagram} top={top} {...scales} />
      {[earlier, delay].flatMap((each, at) => {
        const y = size.height - 16 - BAR * (1.5 - at);
        return each ? (
          <DelayBar key={at} delay={each} isNamed={Boolean(earlier)} left={left} scale={(right - left) / span} y={y} />
        ) : (
          []
        );
      })}
    </Sheet>
  );
}

function DelayFormula({ delay, size }: { readonly delay: MessageDelay | undefined; readonly size: Size }): ReactNode {
  const text = useText();
  const { queueing, transmission, propagation, sum } = delay ? delayTerms(delay) : { sum: '?' };
  const lines: Term[][] = [
    [
      [`${text('diagrams.delay')} =`],
      ...(queueing ? ([[queueing, 'term k-slate'], ['+']] as const) : []),
      [transmission ?? text('diagrams.transmission'), 'term k-blue'],
    ],
    [['+'], [propagation ?? text('diagrams.propagation'), 'term k-orange'], ['='], [sum, 'term']],
  ];
  return (size.isNarrow ? lines : [lines.flat()]).map((terms, at) => (
    <Formula
      key={at}
      terms={terms}
      x={size.width / 2}
      y={42 + 44 * at}
      size={size.isNarrow ? 28 : 38}
      room={size.width - 20}
    />
  ));
}

/** Where the first and the last bit stop. */
function endsOf({ from, to, leaves, transmission, propagation, ends, part, isLost }: Crossing, { x, y }: Scales) {
  const last = isLost ? leaves + transmission + part * propagation : ends;
  return { head: x(last - transmission), tail: x(last), y: y(from) + part * (y(to) - y(from)) };
}

function Band({ crossing, ...scales }: Scales & { readonly crossing: Crossing }): ReactNode {
  const { from, leaves, transmission, isAnswer, isRepeated, isLost } = crossing;
  const { x, y } = scales;
  const end = endsOf(crossing, scales);
  const hue = isAnswer ? 'k-slate' : isRepeated ? 'k-teal' : 'k-blue';
  return (
    <g className={classes(`band ${hue}`, { 'is-answer': isAnswer, 'is-lost': isLost })}>
      <path d={`M${x(leaves)} ${y(from)}H${x(leaves + transmission)}L${end.tail} ${end.y}H${end.head}z`} />
      {isLost ? <Cross x={(end.head + end.tail) / 2} y={end.y} arm={12} /> : null}
    </g>
  );
}

type CostProps = Scales & { readonly crossing: Crossing; readonly isFirst: boolean; readonly isLast: boolean };

/** The edges that add up to the delay: all transmissions on the first link, and from then on the last packet's way. */
function Costs({ crossing, isFirst, isLast, ...scales }: CostProps): ReactNode {
  const { from, leaves, transmission } = crossing;
  const [start, sent, y] = [scales.x(leaves), scales.x(leaves + transmission), scales.y(from)];
  const end = endsOf(crossing, scales);
  return (
    <>
      {isFirst || isLast ? <path className="cost k-blue" d={`M${start} ${y}H${sent}`} /> : null}
      {isLast && !crossing.isLost ? <path className="cost k-orange" d={`M${sent} ${y}L${end.tail} ${end.y}`} /> : null}
    </>
  );
}

/** The name of each packet where it leaves the top or the bottom line, as far as the names have room. */
function Numbers({ crossings, top, x, y }: Scales & { readonly crossings: readonly Crossing[]; readonly top: number }) {
  const taken: { from: string; middle: number; half: number }[] = [];
  const dataFirst = crossings.toSorted((a, b) => Number(a.isAnswer) - Number(b.isAnswer));
  return dataFirst.map(({ packet, link, from, to, text, leaves, transmission, isAnswer, isRepeated }) => {
    const isAbove = y(from) === top;
    const [middle, half] = [x(leaves + transmission / 2), textWidth(text, 20, true) / 2 + 2];
    const isCrowded = taken.some((other) => other.from === from && Math.abs(other.middle - middle) < other.half + half);
    if (!text || (!isAbove && y(to) > y(from)) || isCrowded) return null;
    taken.push({ from, middle, half });
    const hue = isAnswer ? 'k-slate' : isRepeated ? 'k-teal' : 'k-blue';
    return (
      <Label
        key={packet + link}
        className={`term ${hue}`}
        x={middle}
        y={y(from) + (isAbove ? -22 : 22)}
        size={20}
        text={text}
      />
    );
  });
}

/** Names the two edges of a single band. */
function Parts({
  crossing,
  size,
  ...scales
}: Scales & { readonly crossing: Crossing; readonly size: Size }): ReactNode {
  const text = useText();
  const { from, to, leaves, transmission, propagation } = crossing;
  const { x, y } = scales;
  const sending = text('diagrams.sending', { time: formatDuration(transmission) });
  const travel = text('diagrams.travel', { time: formatDuration(propagation) });
  const [half, width] = [textWidth(sending, 24, true) / 2, textWidth(travel, 24, true)];
  const beside = x(leaves + transmission + propagation * 0.4) + 24;
  const fits = beside + width < size.width;
  return (
    <>
      <Label
        className="term k-blue"
        x={Math.max(x(leaves) + half, x(leaves + transmission / 2))}
        y={y(from) - 30}
        size={24}
        text={sending}
      />
      <Label
        className="term k-orange halo"
        x={fits ? beside + width / 2 : size.width - width / 2 - 10}
        y={fits ? y(from) + 0.3 * (y(to) - y(from)) : y(to) + 24}
        size={24}
        text={travel}
      />
    </>
  );
}

type PathProps = Pick<Props, 'diagram'> &
  Pick<Scales, 'y'> & { readonly x: number; readonly width: number; readonly height: number };

/** The nodes, and between them the links, with the stretch that each packet takes now. */
function Path({ diagram: { nodes, crossings }, x, y, width, height }: PathProps): ReactNode {
  const now = useNow();
  const pipes = nodes.slice(1).map(({ node: to }, at) => {
    const from = nodes[at]!.node;
    const link = linkBetween(now, from, to);
    const [start, length] = [y(from) + height / 2, y(to) - y(from) - height];
    const course = { from, start: { x, y: start }, end: { x, y: start + length } };
    const flying = crossings.filter(
      (each) => each.link === link?.spec.id && each.leaves < now.time && now.time < each.ends,
    );
    return (
      <g key={to}>
        {link ? <Wire link={link} course={course} look="is-pipe" /> : null}
        {flying.map(({ packet, from: sender, leaves, transmission, propagation }) => {
          const partOf = (left: number) => Math.min(1, Math.max(0, (now.time - left) / Math.max(1, propagation)));
          const [head, tail] = [partOf(leaves), partOf(leaves + transmission)];
          const upper = start + length * (sender === from ? tail : 1 - head);
          return (
            <rect
              key={packet}
              className="stretch"
              x={x - 11}
              y={upper}
              width={22}
              height={Math.max(2, length * (head - tail) - 1)}
            />
          );
        })}
      </g>
    );
  });
  return (
    <>
      {pipes}
      {nodes.map(({ node, role }) => (
        <NodeShape key={node} node={node} role={role} x={x} y={y(node)} width={width} height={height} />
      ))}
    </>
  );
}

function Waits({ diagram, top, x, y }: Pick<Props, 'diagram'> & Scales & { readonly top: number }): ReactNode {
  const now = useNow();
  const words = useWords();
  return diagram.waits?.map(({ node, from, until, text }) => {
    const [start, end] = [x(Math.max(from, diagram.from)), x(Math.min(until ?? Infinity, now.time))];
    const side = y(node) === top ? -1 : 1;
    return end <= start ? null : (
      <g key={from} className="k-orange">
        <path className="cost" d={`M${start} ${y(node)}H${end}`} />
        <Label className="term" x={(start + end) / 2} y={y(node) + 56 * side} size={24} text={words(text)} />
      </g>
    );
  });
}

type BarProps = {
  readonly delay: MessageDelay;
  readonly isNamed: boolean;
  readonly left: number;
  readonly scale: number;
  readonly y: number;
};

const parts = [
  ['queueing', 'k-slate'],
  ['transmission', 'k-blue'],
  ['propagation', 'k-orange'],
] as const;

function DelayBar({ delay, isNamed, left, scale, y }: BarProps): ReactNode {
  const text = useText();
  const startOf = (at: number) => left + scale * parts.slice(0, at).reduce((sum, [part]) => sum + delay[part], 0);
  return (
    <>
      {isNamed ? (
        <Label
          className="end"
          x={left - 14}
          y={y}
          room={left - 20}
          text={text(delay.packets === 1 ? 'diagrams.whole' : 'diagrams.packets', { count: delay.packets })}
        />
      ) : null}
      {parts.map(([part, hue], at) => {
        const [width, name] = [scale * delay[part] - 2, text(`diagrams.${part}`)];
        return width <= 0 ? null : (
          <g key={part} className={`tile is-solid ${hue}`}>
            <rect x={startOf(at)} y={y - 19} width={width} height={38} rx={7} />
            {textWidth(name, 22, true) < width ? <Label x={startOf(at) + width / 2} y={y} text={name} /> : null}
          </g>
        );
      })}
      <Label className="term start" x={startOf(3) + 12} y={y} size={26} text={formatDuration(sumOf(delay))} />
    </>
  );
}
