import { use, type ReactNode } from 'react';
import type { TurnsDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { classes } from '../../stage/scene/classes.ts';
import { NodeShape } from './network.tsx';
import { branchPath, Card, hueOf, Label, Moving, Sheet, useWords, widthWithin, type DiagramProps } from './Sheet.tsx';

/** The heights above and below the servers. */
const [TOP, BOTTOM] = [44, 150];
const QUEUE_DRAWN = 6;
const CREDITS_DRAWN = 12;

/** Where the columns begin and end, and the height of a server's row. */
type Columns = ReturnType<typeof columnsOf>;

function columnsOf(width: number, pitch: number, hasSums: boolean) {
  const isWide = width >= 900;
  const box = isWide ? 144 : 96;
  const sums = hasSums ? (isWide ? 390 : 196) : isWide ? 170 : 130;
  const queue = width - sums - box - (isWide ? 170 : 112);
  return {
    width,
    pitch,
    isWide,
    box,
    balancer: isWide ? 130 : 56,
    queue,
    server: width - sums - box,
    sums: width - sums,
  };
}

/** The balancer and its servers, each with its queue and with what the balancer decides by, above the order so far. */
export function Turns({ diagram, ...room }: DiagramProps<TurnsDiagram>): ReactNode {
  const words = useWords();
  const { balancer, servers, heading, request, order } = diagram;
  const pitch = servers.length > 3 ? 72 : 104;
  const height = TOP + pitch * servers.length + BOTTOM;
  const columns = columnsOf(
    widthWithin(room, height, 600),
    pitch,
    servers.some(({ sum }) => (sum?.length ?? 0) > 6),
  );
  const yOf = (place: number): number => TOP + pitch * (place + 0.5);
  const from = { x: columns.balancer + columns.box / 2, y: yOf((servers.length - 1) / 2) };
  const chosen = servers.findIndex(({ node }) => node === order.at(-1));
  return (
    <Sheet width={columns.width} height={height}>
      <path className="way" d={`M0 ${from.y}H${columns.balancer}`} />
      {servers.map((server, place) => (
        <g key={server.node} className={hueOf(place)}>
          <path
            className={classes('way', { taken: place === chosen, unused: server.out !== null })}
            d={`${branchPath(from, { x: columns.queue, y: yOf(place) })}H${columns.server}`}
          />
          <g transform={`translate(0 ${yOf(place)})`}>
            <ServerRow server={server} isChosen={place === chosen} columns={columns} />
          </g>
        </g>
      ))}
      <NodeShape node={balancer} x={columns.balancer} y={from.y} width={columns.box} height={84} />
      {chosen < 0 ? null : (
        <Moving x={(from.x + columns.queue) / 2} y={(from.y + yOf(chosen)) / 2} className={hueOf(chosen)}>
          <circle className="filled" r={23} />
          <Label size={22} room={40} className="onfill bold" text={String(request)} />
        </Moving>
      )}
      {heading ? (
        <Label
          x={(columns.sums + columns.width) / 2}
          y={22}
          size={22}
          room={columns.width - columns.sums}
          className="quiet"
          text={words(heading)}
        />
      ) : null}
      <Order diagram={diagram} columns={columns} y={height - BOTTOM + 46} />
    </Sheet>
  );
}

type RowProps = {
  readonly server: TurnsDiagram['servers'][number];
  readonly isChosen: boolean;
  readonly columns: Columns;
};

function ServerRow({ server, isChosen, columns }: RowProps): ReactNode {
  const words = useWords();
  const { box, pitch, sums, width, isWide } = columns;
  const { sum, credit, out, speed } = server;
  const left = sums + 24;
  const says = out ? words(out) : (sum ?? '');
  const hasBlocks = credit !== null && isWide && !out;
  const x = hasBlocks ? left + 180 : left;
  return (
    <>
      <Queue length={server.queue} columns={columns} />
      <NodeShape
        node={server.node}
        note={speed ? words(speed) : ''}
        x={columns.server + box / 2}
        y={0}
        width={box}
        height={pitch * 0.84}
      />
      {isChosen && says !== '' ? (
        <Card x={(sums + width) / 2 + 4} width={width - sums - 14} height={pitch * 0.6} className="turnmark" />
      ) : null}
      {hasBlocks ? <Credit credit={credit} x={left} /> : null}
      <Label
        x={x}
        size={26}

        room={width - x - 12}
        className={out ? 'is-bad start' : classes('hued start', { bold: isChosen })}
        text={says}
      />
    </>
  );
}

/** The requests at a server, in front of it. */
function Queue({
  length,
  columns: { queue, server },
}: {
  readonly length: number;
  readonly columns: Columns;
}): ReactNode {
  const text = useText();
  const pitch = (server - queue) / QUEUE_DRAWN;
  return (
    <>
      {Array.from({ length: Math.min(length, QUEUE_DRAWN) }, (_, at) => (
        <circle key={at} className="filled ringed" cx={server - pitch * (at + 0.5) - 2} r={12} />
      ))}
      {length > 1 ? (
        <Label
          x={server - 8}
          y={-28}
          size={22}
          room={server - queue}
          className="term end"
          text={text('diagrams.requests', { count: length })}
        />
      ) : null}
    </>
  );
}

/** A block for each unit of credit, and a hollow one for each unit of debt. */
function Credit({ credit, x }: { readonly credit: number; readonly x: number }): ReactNode {
  const count = Math.min(CREDITS_DRAWN, Math.round(Math.abs(credit)));
  const pitch = Math.min(32, 160 / count);
  return Array.from({ length: count }, (_, at) => (
    <Card
      key={at}
      x={x + pitch * (at + 0.5)}
      width={pitch - 4}
      height={28}
      className={credit < 0 ? 'vacant' : 'filled'}
    />
  ));
}

function Order({
  diagram,
  columns,
  y,
}: {
  readonly diagram: TurnsDiagram;
  readonly columns: Columns;
  readonly y: number;
}): ReactNode {
  const [text, words, names] = [useText(), useWords(), use(NamesContext)];
  const { order, places, servers, rule } = diagram;
  const left = columns.isWide ? 160 : 84;
  const pitch = Math.min(64, (columns.width - left) / places);
  return (
    <>
      <Label x={left - 14} y={y} size={26} room={left - 16} className="bold end" text={text('diagrams.order')} />
      {Array.from({ length: places }, (_, at) => order[at]).map((node, at) => (
        <g
          key={at}
          className={hueOf(
            node === undefined
              ? null
              : Math.max(
                  0,
                  servers.findIndex((each) => each.node === node),
                ),
          )}
          transform={`translate(${left + pitch * (at + 0.5)} ${y})`}
        >
          <Card width={pitch - 6} height={54} className={node === undefined ? 'vacant' : 'filled'} />
          <Label
            room={pitch - 10}
            className="onfill bold"
            size={24}
            text={node === undefined ? '' : names.node(node)}
          />
        </g>
      ))}
      {rule ? <Label x={columns.width / 2} y={y + 72} size={28} room={columns.width - 16} text={words(rule)} /> : null}
    </>
  );
}
