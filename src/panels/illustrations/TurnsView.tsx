import { useContext, type ReactNode } from 'react';
import type { Turns } from '../../../workers/core/model/presentation/illustration.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { classes } from '../../stage/scene/classes.ts';
import { branchPath, Card, hueOf, Label, Moving, NodeBox, Picture, useSay, widthWithin } from './parts.tsx';
import type { IllustrationProps } from './parts.tsx';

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
export function TurnsView({ shown, ...room }: IllustrationProps<Turns>): ReactNode {
  const say = useSay();
  const { balancer, servers, heading, request, order } = shown;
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
    <Picture width={columns.width} height={height}>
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
      <NodeBox of={balancer} x={columns.balancer} y={from.y} width={columns.box} height={84} />
      {chosen < 0 ? null : (
        <Moving x={(from.x + columns.queue) / 2} y={(from.y + yOf(chosen)) / 2} className={hueOf(chosen)}>
          <circle className="filled" r={23} />
          <Label size={22} room={40} className="onfill bold">
            {String(request)}
          </Label>
        </Moving>
      )}
      {heading ? (
        <Label
          x={(columns.sums + columns.width) / 2}
          y={22}
          size={22}
          room={columns.width - columns.sums}
          className="faint"
        >
          {say(heading)}
        </Label>
      ) : null}
      <Order shown={shown} columns={columns} y={height - BOTTOM + 46} />
    </Picture>
  );
}

type RowProps = {
  readonly server: Turns['servers'][number];
  readonly isChosen: boolean;
  readonly columns: Columns;
};

function ServerRow({ server, isChosen, columns }: RowProps): ReactNode {
  const say = useSay();
  const { box, pitch, sums, width, isWide } = columns;
  const { sum, credit, out, speed } = server;
  const left = sums + 24;
  const words = out ? say(out) : (sum ?? '');
  const hasBlocks = credit !== null && isWide && !out;
  const x = hasBlocks ? left + 180 : left;
  return (
    <>
      <Queue length={server.queue} columns={columns} />
      <NodeBox
        of={server}
        note={speed ? say(speed) : ''}
        x={columns.server + box / 2}
        y={0}
        width={box}
        height={pitch * 0.84}
      />
      {isChosen && words !== '' ? (
        <Card x={(sums + width) / 2 + 4} width={width - sums - 14} height={pitch * 0.6} className="turnmark" />
      ) : null}
      {hasBlocks ? <Credit credit={credit} x={left} /> : null}
      <Label
        x={x}
        size={26}
        anchor="start"
        room={width - x - 12}
        className={out ? 'wrong' : classes('hued', { bold: isChosen })}
      >
        {words}
      </Label>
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
        <Label x={server - 8} y={-28} size={22} anchor="end" room={server - queue} className="hued bold">
          {text('illustration.queued', { count: length })}
        </Label>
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
  shown,
  columns,
  y,
}: {
  readonly shown: Turns;
  readonly columns: Columns;
  readonly y: number;
}): ReactNode {
  const [text, say, names] = [useText(), useSay(), useContext(NamesContext)];
  const { order, places, servers, rule } = shown;
  const left = columns.isWide ? 160 : 84;
  const pitch = Math.min(64, (columns.width - left) / places);
  return (
    <>
      <Label x={left - 14} y={y} size={26} anchor="end" room={left - 16} className="bold">
        {text('illustration.order')}
      </Label>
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
          <Label room={pitch - 10} className="onfill bold">
            {node === undefined ? '' : names.node(node)}
          </Label>
        </g>
      ))}
      {rule ? (
        <Label x={columns.width / 2} y={y + 72} size={28} room={columns.width - 16}>
          {say(rule)}
        </Label>
      ) : null}
    </>
  );
}
