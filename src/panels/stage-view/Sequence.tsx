import { useCallback, useEffect, useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { EventChunk, KeyStep } from '../../../workers/service/contract.ts';
import { formatMoment } from '../../base/i18n/format.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { FittedText } from '../shared/FittedText.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { chooseLifelines, chooseLines, isRepeat, itemsUpTo, listItems, type Item } from './sequence-rows.ts';

/** The room for the names above and the times at the left, and the least width of a lifeline (px). */
const [HEAD, TIMES, LIFELINE] = [22, 62, 30];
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

/** A run's key steps, while the page is at one. The original run beside a change has a story of its own. */
function useShownSteps(session: Session): readonly KeyStep[] | undefined {
  const runs = useRuns(session);
  const letter = runs.find((run) => run.session === session)?.letter;
  const { store } = letter ? session : runs[0]!.session;
  const steps = useStore(store, (now) => (now.showsKeyStep || now.isPassing ? now.keySteps?.steps : undefined));
  const ask = useCallback(async () => {
    const { info, branch } = session.store.getState();
    return store === session.store ? null : session.simulator.keySteps(info.run, branch);
  }, [session, store]);
  const ofOriginal = useAsync(session, ask)?.steps;
  return steps && (ofOriginal ?? steps.filter(({ run }) => (run ?? letter) === letter));
}

const isOf = ({ packets, first, last }: KeyStep, { packet, ended }: Item): boolean =>
  packet ? packets.includes(packet) : ended === first.event || ended === last.event;

/** Named arrows between lifelines. At a key step, the messages of the steps so far stay in view. */
export function Sequence({ session, view, width, height }: StageViewProps): ReactNode {
  const text = useText();
  const frame = useFrame(session, INTERVAL);
  const event = frame?.playhead.event ?? -1;
  const lit = useStore(session.store, ({ litStep }) => litStep);
  const ownSteps = useShownSteps(session);
  const all = frame?.nodes.map(({ spec }) => spec.id) ?? [];
  const ofStep = all.filter((node) => lit?.nodes.includes(node));
  const nodes = chooseLifelines(view.nodes ?? all, ofStep, (width - TIMES) / LIFELINE);
  const omitted = all.length - nodes.length;
  const items = itemsUpTo(useItems(session, session.player.chunk()), event).filter(
    ({ from, to }) => nodes.includes(from) && nodes.includes(to),
  );
  const room = Math.max(1, Math.floor((height - HEAD - 6) / ROW_MIN));
  const rows = chooseLines(items, nodes, room, ownSteps && ((item) => ownSteps.some((step) => isOf(step, item))));
  const pitch = Math.min(ROW_MAX, (height - HEAD - 6) / rows.length);
  const column = (width - TIMES) / nodes.length;
  const x = (node: NodeId): number => TIMES + (nodes.indexOf(node) + 0.5) * column;
  return (
    <svg className="sequence" width={width} height={height}>
      {omitted > 0 ? (
        <FittedText
          className="aside"
          x={TIMES / 2}
          y={14}
          room={TIMES}
          size={11}
          text={text('stage-view.omitted', { count: omitted })}
        />
      ) : null}
      {nodes.map((node) => (
        <g key={node}>
          <FittedText x={x(node)} y={14} room={column} size={14} text={sessionNames(session).node(node)} />
          <path className="lifeline" d={`M${x(node)} ${HEAD}V${height}`} />
        </g>
      ))}
      {rows.map(({ row, begins }, at) => (
        <g key={at} transform={`translate(0 ${HEAD + (at + 0.5) * pitch + 8})`}>
          {lit && row.some((item) => isOf(lit, item)) ? (
            <rect className="litrow" y={-6 - pitch / 2} width={width} height={pitch} />
          ) : null}
          {begins?.isAfterGap ? <path className="omitted" d={`M20 ${-pitch / 2 - 7}v7`} /> : null}
          <text className="aside" x={2}>
            {begins && row[0]!.ended <= event ? timeOf(begins.items) : ''}
          </text>
          <Row row={row} x={x} width={width} event={event} mark={view.mark} />
        </g>
      ))}
    </svg>
  );
}

/** The time of a row's first item, after `≥` if its last item comes at another time. */
function timeOf(row: readonly Item[]): string {
  const [first, last] = [formatMoment(row[0]!.time), formatMoment(row.at(-1)!.time)];
  return first === last ? first : `≥ ${first}`;
}

type Scale = (node: NodeId) => number;

type RowProps = Pick<StageViewProps, 'width'> & {
  readonly row: readonly Item[];
  readonly x: Scale;
  readonly event: number;
  readonly mark: string | number | undefined;
};

/** The arrows of a row, or a dot at each node in a new state, below their common label. */
function Row({ row, x, width, event, mark }: RowProps): ReactNode {
  const [first, second] = [row[0]!, row[1]];
  const isBurst = second !== undefined && isRepeat(first, second);
  const label = isBurst ? `${first.label} ×${row.length}` : first.label;
  const ends = row.flatMap(({ from, to }) => [x(from), x(to)]);
  const covered = first.packet ? 0 : Math.max(...ends) - Math.min(...ends);
  const half = Math.min(width - TIMES, Math.max(covered, textWidth(label, 12, true)) + 12) / 2;
  const middle = Math.max(TIMES + half, Math.min(width - half, (Math.min(...ends) + Math.max(...ends)) / 2));
  const isMarked = mark !== undefined && ` ${label.replace(/[,:()]/g, ' ')} `.includes(` ${mark} `);
  const frame = isMarked ? 'viewmark' : first.packet ? null : 'newstate';
  return (
    <g className={first.look}>
      {frame ? <rect className={frame} x={middle - half} y={-17} width={2 * half} height={16} rx={5} /> : null}
      <FittedText className={frame ? undefined : 'halo'} x={middle} y={-5} room={2 * half - 6} size={12} text={label} />
      {(isBurst ? [first] : row).map((item, at) => (
        <Arrow key={at} item={item} x={x} hasEnded={item.ended <= event} />
      ))}
    </g>
  );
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
  if (!item.packet) return <circle className="sent" cx={x(item.from)} cy={1} r={2.5} />;
  const length = x(item.to) - x(item.from);
  const end = Math.abs(length) - (hasEnded && !item.isLost ? 1 : 14 + Math.abs(length) / 16);
  return (
    <g
      className="sent"
      opacity={hasEnded ? 1 : 0.5}
      transform={`translate(${x(item.from)} 0) scale(${Math.sign(length)} 1)`}
    >
      <circle r={2.5} />
      <line x2={end} />
      {hasEnded && item.isLost ? (
        <path className="lostcross" d={`M${end - 4} -3l8 8m0 -8l-8 8`} />
      ) : (
        <path d={`M${end} 0l-8 -3.5v7z`} />
      )}
    </g>
  );
}
