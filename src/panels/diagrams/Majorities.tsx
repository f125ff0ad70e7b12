import { use, type ReactNode } from 'react';
import type { MajoritiesDiagram, Quorum } from '../../../workers/core/model/presentation/diagram.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { arrangeServers } from './arrange-servers.ts';
import { Host, NodeShape } from './network.tsx';
import { Card, hueOf, Label, Moving, Sheet, useWords, widthWithin, type DiagramProps } from './Sheet.tsx';

const HEIGHT = 500;
/** The middle of the row of servers, and of the askers above it. */
const [ROW, ASKERS] = [258, 48];
const HUE = { earlier: hueOf(0), later: hueOf(1) };

type Side = keyof typeof HUE;
type Row = { readonly width: number; readonly pitch: number; readonly xOf: (node: string) => number };

/** The servers in a row, with an outline around each quorum. */
export function Majorities({ diagram, ...room }: DiagramProps<MajoritiesDiagram>): ReactNode {
  const { servers, earlier, later } = diagram;
  const width = widthWithin(room, HEIGHT, Math.max(600, 112 * servers.length + 40));
  const pitch = Math.min(190, (width - 40) / servers.length);
  const [first, second] = [earlier?.members ?? [], later?.members ?? []];
  const order = arrangeServers(
    servers.map(({ node }) => node),
    first,
    second,
  );
  const row: Row = { width, pitch, xOf: (node) => width / 2 + (order.indexOf(node) - (order.length - 1) / 2) * pitch };
  const shared = second.filter((node) => first.includes(node));
  return (
    <Sheet width={width} height={HEIGHT}>
      {earlier ? <Outline side="earlier" quorum={earlier} needed={diagram.needed} row={row} /> : null}
      {later ? <Outline side="later" quorum={later} needed={diagram.needed} row={row} /> : null}
      {earlier ? <Asker side="earlier" asker={earlier.asker} row={row} /> : null}
      {later ? <Asker side="later" asker={later.asker} row={row} teller={shared.at(-1)} /> : null}
      {servers.map((server) => (
        <Moving key={server.node} x={row.xOf(server.node)} y={ROW}>
          <Server server={server} isShared={shared.includes(server.node)} room={Math.min(124, pitch - 24)} />
        </Moving>
      ))}
      <Verdict diagram={diagram} width={width} />
    </Sheet>
  );
}

type OutlineProps = { readonly side: Side; readonly quorum: Quorum; readonly needed: number; readonly row: Row };

/** An outline is dashed until it has enough members. */
function Outline({ side, quorum: { members, title }, needed, row }: OutlineProps): ReactNode {
  const words = useWords()(title);
  if (members.length === 0) return null;
  const xs = members.map(row.xOf);
  const reach = row.pitch / 2 - (side === 'earlier' ? 3 : 7);
  const [left, right] = [Math.min(...xs) - reach, Math.max(...xs) + reach];
  const half = Math.min(textWidth(words, 26, true), row.width - 16) / 2;
  const x = Math.max(half + 8, Math.min(row.width - half - 8, side === 'earlier' ? left + half : right - half));
  const y = side === 'earlier' ? ROW - 92 : ROW - 66;
  return (
    <g className={HUE[side]}>
      <rect
        className={classes('quorum', side, { short: members.length < needed })}
        x={left}
        y={y}
        width={right - left}
        height={200}
        rx={44}
      />
      <Label
        x={x}
        y={side === 'earlier' ? y - 26 : y + 226}
        size={26}
        room={2 * half}
        className="term halo"
        text={words}
      />
    </g>
  );
}

type AskerProps = {
  readonly side: Side;
  readonly asker: Quorum['asker'];
  readonly row: Row;
  readonly teller?: string | undefined;
};

/** The node that collects a quorum. A line leads to it from the shared server that has changed its mind. */
function Asker({ side, asker: { node, wants, gaveUp }, row, teller }: AskerProps): ReactNode {
  const words = useWords();
  const name = use(NamesContext).node(node);
  const width = Math.min(330, row.width / 2 - 24);
  const x = side === 'earlier' ? 14 + width / 2 : row.width - 14 - width / 2;
  const line = `${name}: ${gaveUp ? `${words(gaveUp)} → ` : ''}${words(wants)}`;
  const fontSize = Math.min(26, (26 * (width - 20)) / textWidth(line, 26, true));
  const from = gaveUp && teller !== undefined ? row.xOf(teller) + 26 : null;
  return (
    <g className={HUE[side]}>
      {from === null ? null : (
        <path className="telling" d={`M${from} ${ROW - 32}C${from + 60} 130 ${x} 170 ${x} ${ASKERS + 32}`} />
      )}
      <Host node={node} corner={{ x: x + width / 2 - 4, y: ASKERS - 28 }}>
        <Card x={x} y={ASKERS} width={width} height={64} />
        <text x={x} y={ASKERS} fontSize={fontSize} className="term">
          {name}: {gaveUp ? <tspan className="former">{words(gaveUp)}</tspan> : null}
          {gaveUp ? ' → ' : null}
          {words(wants)}
        </text>
      </Host>
    </g>
  );
}

type ServerProps = {
  readonly server: MajoritiesDiagram['servers'][number];
  readonly isShared: boolean;
  readonly room: number;
};

function Server({ server: { node, holds, of, says }, isShared, room }: ServerProps): ReactNode {
  const words = useWords();
  return (
    <>
      <NodeShape
        node={node}
        x={0}
        y={0}
        width={84}
        height={84}
        isRound
        className={classes({ 'is-shared': isShared })}
      />
      <g className={of ? HUE[of] : ''}>
        {of ? <Card y={74} width={room} height={40} className="filled" /> : null}
        <Label y={74} room={room - 8} className={of ? 'onfill bold' : 'quiet'} size={24} text={words(holds)} />
      </g>
      {says ? <Label y={-54} size={20} room={room + 10} className="is-bad bold halo" text={words(says)} /> : null}
    </>
  );
}

/** Whether two quorums must meet. It is held back until they have, so that it answers no question early. */
function Verdict({ diagram, width }: { readonly diagram: MajoritiesDiagram; readonly width: number }): ReactNode {
  const words = useWords();
  const { servers, needed, earlier, later, conflict } = diagram;
  const [first, second] = [earlier?.members.length ?? 0, later?.members.length ?? 0];
  if (Math.min(first, second) < needed) return null;
  const isSafe = first + second > servers.length;
  const sum = `${first} + ${second} ${isSafe ? '>' : '≤'} ${servers.length}`;
  return (
    <Label
      x={width / 2}
      y={472}
      size={32}
      room={width - 20}
      className={classes('bold', { 'is-bad': !isSafe })}
      text={conflict ? `${sum} → ${words(conflict)}` : sum}
    />
  );
}
