import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { EventChunk, KeyStep } from '../../../workers/service/contract.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { FittedText } from '../shared/FittedText.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { chooseRows, listItems, type Item } from './sequence-rows.ts';

/** The room for the names above and the times at the left, and the least width of a lifeline (px). */
const [HEAD, TIMES, LIFELINE] = [22, 50, 40];
/** The height of a row (px). */
const [ROW_MIN, ROW_MAX] = [22, 38];
/** Between two drawings while the run plays (ms). */
const INTERVAL = 250;

/** The items of the playhead's chunk, and of the chunk before it. */
function useItems(session: Session, chunk: EventChunk | null): readonly Item[] {
  const language = useLanguage();
  const hidden = useStore(session.store, (state) => state.hidden);
  const [earlier, setEarlier] = useState<{ readonly of: EventChunk; readonly chunk: EventChunk | null }>();
  useEffect(() => {
    if (!chunk || chunk.opening.event < 0) return;
    const number = Math.floor(chunk.opening.event / session.chunkLength);
    // If the worker has died, the session tells the user, so the error is ignored here.
    session.readChunk(chunk.branch, number, 'view').then(
      (read) => read && setEarlier({ of: chunk, chunk: read }),
      () => {},
    );
  }, [session, chunk]);
  return useMemo(() => {
    if (!chunk || !language) return [];
    const before = earlier?.of === chunk && earlier.chunk ? listItems(earlier.chunk, hidden) : [];
    return [...before.filter(({ ended }) => ended < Infinity), ...listItems(chunk, hidden)];
  }, [chunk, earlier, hidden, language]);
}

const isOf = ({ packets, last }: KeyStep, { packet, ended }: Item): boolean =>
  packet ? packets.includes(packet) : ended === last.event;

/** Named arrows between lifelines. At a key step, the messages of the steps so far stay in view. */
export function Sequence({ session, view, width, height }: StageViewProps): ReactNode {
  const text = useText();
  const frame = useFrame(session, INTERVAL);
  const event = frame?.playhead.event ?? -1;
  const lit = useStore(session.store, ({ litStep }) => litStep);
  const letter = useRuns(session).find((run) => run.session === session)?.letter;
  const steps = useStore(session.store, (now) => (now.showsKeyStep || now.isPassing ? now.keySteps?.steps : undefined));
  const nodes = (view.nodes ?? frame?.nodes.map(({ spec }) => spec.id) ?? []).slice(0, (width - TIMES) / LIFELINE);
  const items = useItems(session, session.player.chunk()).filter(
    ({ sent, from, to }) => sent <= event && nodes.includes(from) && nodes.includes(to),
  );
  const isMarked = ({ label }: Item): boolean => ` ${label.replace(/[,:“”"]/g, ' ')} `.includes(` ${view.mark} `);
  const rankOf = (item: Item): number => {
    if (steps?.some((step) => (step.run ?? letter) === letter && isOf(step, item))) return 2;
    return Number(steps !== undefined && !item.packet);
  };
  const rows = chooseRows(items, Math.max(1, Math.floor((height - HEAD - 6) / ROW_MIN)), rankOf);
  const pitch = Math.min(ROW_MAX, (height - HEAD - 6) / rows.length);
  const column = (width - TIMES) / nodes.length;
  const x = (node: NodeId): number => TIMES + (nodes.indexOf(node) + 0.5) * column;
  return (
    <svg className="sequence" width={width} height={height}>
      {nodes.map((node) => (
        <g key={node}>
          <FittedText x={x(node)} y={14} room={column} size={14} text={sessionNames(session).node(node)} />
          <path className="lifeline" d={`M${x(node)} ${HEAD}V${height}`} />
        </g>
      ))}
      {rows.map(({ items: row, omitted }, at) => (
        <g key={at} transform={`translate(0 ${HEAD + (at + 0.5) * pitch + 8})`}>
          {lit && row.some((item) => isOf(lit, item)) ? (
            <rect className="litrow" y={-6 - pitch / 2} width={width} height={pitch} />
          ) : null}
          {omitted > 0 ? (
            <text className="aside omitted halo" x={width} y={-pitch / 2 - 2}>
              ⋮ {text('view.omitted', { count: omitted })}
            </text>
          ) : null}
          <text className="aside" x={2}>
            {row[0]!.ended <= event ? formatDuration(row[0]!.time) : ''}
          </text>
          {row.map((item) =>
            item.packet ? (
              <Arrow key={item.packet} item={item} x={x} hasEnded={item.ended <= event} />
            ) : (
              <Label key={item.from} item={item} x={x(item.from)} width={width} frame="newstate" />
            ),
          )}
          {row[0]!.packet ? (
            <Label item={row[0]!} x={middleOf(row, x)} width={width} frame={isMarked(row[0]!) ? 'viewmark' : null} />
          ) : null}
        </g>
      ))}
    </svg>
  );
}

type Scale = (node: NodeId) => number;

function middleOf(row: readonly Item[], x: Scale): number {
  const ends = row.flatMap(({ from, to }) => [x(from), x(to)]);
  return (Math.min(...ends) + Math.max(...ends)) / 2;
}

/** A message in flight or lost stops short of its receiver. */
function Arrow({
  item,
  x,
  hasEnded,
}: {
  readonly item: Item;
  readonly x: Scale;
  readonly hasEnded: boolean;
}): ReactNode {
  const length = x(item.to) - x(item.from);
  const end = Math.abs(length) - (hasEnded && !item.isLost ? 1 : 14 + Math.abs(length) / 16);
  return (
    <g
      className={`sent ${item.look}`}
      opacity={hasEnded ? 1 : 0.5}
      transform={`translate(${x(item.from)} 0) scale(${Math.sign(length)} 1)`}
    >
      <circle r={2.5} />
      <line x2={end} />
      {hasEnded && item.isLost ? (
        <path className="lostcross" d={`M${end - 6} -6l12 12m0 -12l-12 12`} />
      ) : (
        <path d={`M${end} 0l-8 -3.5v7z`} />
      )}
    </g>
  );
}

type LabelProps = { readonly item: Item; readonly x: number; readonly width: number; readonly frame: string | null };

function Label({ item: { label, look }, x, width, frame }: LabelProps): ReactNode {
  const half = Math.min(width - TIMES, textWidth(label, 12, true) + 12) / 2;
  return (
    <g className={look} transform={`translate(${Math.max(TIMES + half, Math.min(width - half, x))} -5)`}>
      {frame ? <rect className={frame} x={-half} y={-13} width={2 * half} height={18} rx={6} /> : null}
      <FittedText className={frame ? undefined : 'halo'} room={2 * half} size={12} text={label} />
    </g>
  );
}
