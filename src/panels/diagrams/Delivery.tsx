import type { ReactNode } from 'react';
import type { DeliveryDiagram, DeliveryNode, MessageQueue } from '../../../workers/core/model/presentation/diagram.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import type { LinkAt } from '../../run/state/types.ts';
import { textWidth, type Point } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { axisEnd } from './formulas.ts';
import { layOut, type Box, type Layout } from './delivery-layout.ts';
import { nameOf, NodeShape, Packets, Wire } from './network.tsx';
import { useNow } from './now.ts';
import { Label, Sheet, sizeFor, type DiagramProps, useIsLow, useWords } from './Sheet.tsx';

/** The heights of the title, and of the line below the network. */
const [TITLE, FOOT] = [62, 40];
/** A narrower disc has no room for words below it. */
const SMALL = 44;

/** The last complete wait, until the current one is longer. */
function waited({ wait }: DeliveryDiagram, time: number): number {
  if (!wait) return 0;
  return wait.until === null ? Math.max(wait.before, time - wait.from) : wait.until - wait.from;
}

/** Each sender with its receivers, side by side. The mark names a sender, and dims the others. */
export function Delivery(props: DiagramProps<DeliveryDiagram>): ReactNode {
  const { diagrams: all, view } = props;
  const now = useNow();
  const isLow = useIsLow(props);
  const size = sizeFor(props, isLow ? 320 : undefined);
  const isMarked = ({ nodes }: DeliveryDiagram) => nodes[0]!.node === view.mark;
  const diagrams = size.isNarrow && all.some(isMarked) ? all.filter(isMarked) : all;
  const width = size.width / diagrams.length;
  const longest = axisEnd(Math.max(...diagrams.map((diagram) => waited(diagram, now.time))));
  return (
    <Sheet {...size}>
      {diagrams.map((diagram, at) => (
        <g key={at} transform={`translate(${at * width})`}>
          {at > 0 ? <path className="divider" d={`M0 24V${size.height - 24}`} /> : null}
          <g className={diagrams.some(isMarked) && !isMarked(diagram) ? 'is-dim' : undefined}>
            <Group diagram={diagram} width={width} height={size.height} longest={longest} />
          </g>
        </g>
      ))}
    </Sheet>
  );
}

type Props = { readonly diagram: DeliveryDiagram };
type GroupProps = Props & { readonly width: number; readonly height: number; readonly longest: number };

/** A link is as bad as its worst copy. */
function lookOf({ copies }: DeliveryDiagram, { spec: { ends } }: LinkAt): string {
  const own = copies.filter(({ from, to }) => ends.includes(from) && ends.includes(to));
  if (own.length === 0) return 'is-idle';
  if (own.every(({ state }) => state === 'lost')) return 'is-lost';
  return own.some(({ state }) => state === 'wasted') ? 'is-wasted' : 'is-used';
}

function Group({ diagram, width, height, longest }: GroupProps): ReactNode {
  const now = useNow();
  const [text, words] = [useText(), useWords()];
  const { nodes, sum, wait } = diagram;
  const find = (id: string) => nodes.find(({ node }) => node === id);
  const links = now.frame.links.filter(({ spec }) => spec.ends.every(find));
  const room: Box = { x: 8, y: TITLE, width: width - 16, height: height - TITLE - FOOT };
  const widthOf = (node: string) => textWidth(nameOf(now, text, node, find(node)?.role), 24, true) + 28;
  const layout = layOut(
    diagram,
    links.map(({ spec }) => spec),
    room,
    widthOf,
  );
  const isSpare = (to: string) => sum !== undefined && find(to)?.has === true;
  return (
    <>
      <Label className="term" x={width / 2} y={34} size={28} room={width - 12} text={words(diagram.title)} />
      {diagram.outgoing && layout.isAcross ? <Programs diagram={diagram} layout={layout} /> : null}
      {links.map((link) => (
        <Wire
          key={link.spec.id}
          link={link}
          course={layout.courseOf(link.spec)}
          look={diagram.outgoing ? '' : lookOf(diagram, link)}
        />
      ))}
      {layout.isAcross ? <Queues diagram={diagram} links={links} layout={layout} /> : null}
      {links.map((link) => (
        <Packets
          key={link.spec.id}
          link={link}
          course={layout.courseOf(link.spec)}
          side={width < 300 ? 24 : 34}
          isSpare={isSpare}
        />
      ))}
      {nodes.map((each, at) => (
        <Member key={each.node} member={each} isOdd={(nodes.length - at) % 2 === 1} layout={layout} width={width} />
      ))}
      {wait ? (
        <Wait diagram={diagram} width={layout.isAcross ? width / 2.5 : width} height={height} longest={longest} />
      ) : null}
      {sum && !wait ? (
        <Label className="term k-orange" x={width / 2} y={height - 26} size={26} room={width - 12} text={words(sum)} />
      ) : null}
    </>
  );
}

type MemberProps = {
  readonly member: DeliveryNode;
  readonly isOdd: boolean;
  readonly layout: Layout;
  readonly width: number;
};

/** Words that take up to `room` around `x`, moved inwards from the edges of their group. */
const within = (x: number, room: number, width: number) => ({
  x: Math.max(room / 2, Math.min(width - room / 2, x)),
  room,
});

/** Where a node's words stand: beside it if they fit, and else below. */
function placeWords({ member: { node, role }, isOdd, layout, width }: MemberProps, length: number) {
  const box = layout.boxOf(node);
  const [below, after] = [box.y + box.height / 2 + 18, box.x + box.width / 2 + 8];
  const isBeside = layout.isAcross
    ? role === undefined && layout.isCrowded
    : role !== undefined && length < width - after;
  if (isBeside) return { x: after, y: box.y, room: width - after - 4, start: true };
  // Below a sender, the words make way for its link.
  if (!layout.isAcross && role !== undefined) return { x: box.x + 22, y: below, room: width - box.x - 26, start: true };
  // Below small discs, they take two lines in turn.
  if (box.width < SMALL) return { ...within(box.x, 2 * box.width, width), y: below + (isOdd ? 22 : 0), start: false };
  return { x: box.x, y: below, room: 1.5 * box.width, start: false };
}

function Member(props: MemberProps): ReactNode {
  const [text, words] = [useText(), useWords()];
  const { member, layout } = props;
  const { node, role, has, says, queue } = member;
  const box = layout.boxOf(node);
  const { start, ...place } = placeWords(props, textWidth(says ? words(says) : '', 20, true));
  return (
    <>
      <NodeShape node={node} role={role} isRound={!role} className={classes({ 'is-lit k-blue': has })} {...box} />
      {says ? (
        <Label
          className={classes('halo', { 'term k-blue': has || role !== undefined, start })}
          size={20}
          text={words(says)}
          {...place}
        />
      ) : null}
      {queue?.length && !layout.isAcross ? (
        <Label
          className="term k-orange halo"
          {...within(box.x, Math.max(72, 1.5 * box.width), props.width)}
          y={box.y - box.height / 2 - 16}
          size={20}
          text={text('diagrams.queued', { count: queue.length })}
        />
      ) : null}
    </>
  );
}

/** How long the sender has stood still for its latest message. */
function Wait({ diagram, width, height, longest }: GroupProps): ReactNode {
  const now = useNow();
  const text = useText();
  const time = waited(diagram, now.time);
  const hasGoneOn = diagram.wait?.until === diagram.wait?.from;
  const rounded = time < 10 * MILLISECOND ? time : Math.round(time / MILLISECOND) * MILLISECOND;
  const says = hasGoneOn ? text('diagrams.goes-on') : text('diagrams.waits', { time: formatDuration(rounded) });
  const length = Math.min(400, width - 48);
  return (
    <g className={hasGoneOn ? 'k-blue' : 'k-orange'}>
      <Label className="term" x={width / 2} y={height - 40} size={24} room={width - 12} text={says} />
      <rect className="groove" x={(width - length) / 2} y={height - 22} width={length} height={14} rx={7} />
      <rect
        className="filled"
        x={(width - length) / 2}
        y={height - 22}
        width={(length * time) / longest}
        height={14}
        rx={7}
      />
    </g>
  );
}

/** Encloses each program with the queues that it keeps. */
function Programs({ diagram: { nodes }, layout }: Pick<Props, 'diagram'> & { readonly layout: Layout }): ReactNode {
  const rows = nodes.map(({ node }) => layout.boxOf(node).y);
  return nodes.map(({ node, queue }) => {
    const { x, y, width } = layout.boxOf(node);
    const [top, bottom] = queue ? [y, y] : [Math.min(...rows), Math.max(...rows)];
    const [left, right] = queue ? [layout.entryOf(node) - 10, x + 96] : [x - width / 2 - 12, layout.exitOf(node) + 10];
    return (
      <rect
        key={node}
        className="program"
        x={left}
        y={top - 40}
        width={right - left}
        height={bottom - top + 100}
        rx={16}
      />
    );
  });
}

/** A queue stands at the end of its link, and is tied to the node that keeps it. */
function Queues({
  diagram,
  links,
  layout,
}: Props & { readonly links: readonly LinkAt[]; readonly layout: Layout }): ReactNode {
  const { queueWidth: width, boxOf, courseOf } = layout;
  const courseTo = (to: string, from?: string) =>
    links
      .flatMap(({ spec }) => (spec.ends.includes(to) && spec.ends.includes(from ?? to) ? courseOf(spec) : []))
      .find((course) => course.from !== to);
  const incoming = diagram.nodes.map(({ node, queue }) => ({ owner: node, queue, start: courseTo(node)?.end }));
  const outgoing = (diagram.outgoing ?? []).map(({ from, to, queue }) => {
    const end = courseTo(to, from)?.start;
    return { owner: from, queue, start: end && { x: end.x - width, y: end.y } };
  });
  return [...incoming, ...outgoing].map(({ owner, queue, start }, at) => {
    const { x, y } = boxOf(owner);
    return queue && start ? (
      <g key={at}>
        <path className="tie" d={`M${x} ${y}V${start.y}H${start.x}`} />
        <Queue queue={queue} {...start} width={width} />
      </g>
    ) : null;
  });
}

/** The next message stands at the right. */
function Queue({
  queue: { numbers, length, room, reserved = 0, dropped },
  x,
  y,
  width,
}: Point & { readonly queue: MessageQueue; readonly width: number }) {
  const text = useText();
  const slots = room > 0 && room <= width / 10 ? room : Math.floor(width / 20);
  const pitch = (width - 8) / slots;
  // Where the places are too few, the tiles join into a bar of the share that is taken, so that nobody counts them.
  const [gap, corner] = room > slots ? [-0.5, 0] : [2, Math.min(6, pitch / 4)];
  const tilesOf = (count: number) => Math.min(slots, room > slots ? Math.ceil((slots * count) / room) : count);
  const [left, taken] = length === 0 ? [0, 0] : [tilesOf(reserved), tilesOf(reserved + length)];
  const lookAt = (at: number) => (at < left ? 'is-left' : at < taken ? 'is-solid' : 'is-free');
  const says = [
    length > 0 && (dropped === 0 || width > 200) && text('diagrams.queued', { count: length }),
    dropped > 0 && text('diagrams.dropped', { count: dropped }),
  ];
  return (
    <>
      <rect
        className={classes('queue', { 'is-full': room > 0 && length + reserved >= room })}
        x={x}
        y={y - 23}
        width={width}
        height={46}
        rx={10}
      />
      {Array.from({ length: slots }, (_, at) => (
        <g key={at} className={`tile k-orange ${lookAt(at)}`}>
          <rect x={x + width - 3 - (at + 1) * pitch} y={y - 18} width={pitch - gap} height={36} rx={corner} />
          {at < taken && room <= slots && pitch >= 28 ? (
            <Label
              x={x + width - 4 - (at + 0.5) * pitch}
              y={y}
              size={20}
              room={pitch - 5}
              text={String(numbers[at - left] ?? '')}
            />
          ) : null}
        </g>
      ))}
      {left > 0 ? (
        <Label
          className="halo"
          x={x + width / 2}
          y={y - 36}
          size={20}
          room={Math.max(width, 220)}
          text={text('diagrams.reserved', { count: reserved })}
        />
      ) : null}
      <Label
        className={classes('halo', { 'term is-bad': dropped > 0 })}
        x={x + width / 2}
        y={y + 38}
        size={20}
        room={width}
        text={says.filter(Boolean).join(' · ')}
      />
    </>
  );
}
