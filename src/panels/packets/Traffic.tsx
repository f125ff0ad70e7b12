import { useEffect, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PacketList, PacketRow } from '../../../workers/service/contract.ts';
import { isAwaitingRelease } from '../../../workers/core/model/packet.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { describeMessage } from './info.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { Glyph } from '../../base/protocols/Glyph.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { useRowWindow } from '../../base/ui/useRowWindow.ts';
import { glyphOf, messageName } from '../../base/protocols/appearance.ts';
import type { Session } from '../../run/state/types.ts';
import { ColumnsMenu } from './ColumnsMenu.tsx';
import { fieldsOf, isOwn, useColumns, type OwnColumn } from './columns.ts';
import { FilterField } from './FilterField.tsx';
import { saveCapture, saveTable } from './save.ts';
import { useTraffic } from './useTraffic.ts';
import { lastAtMost } from '../../../workers/core/util/binary-search.ts';
import './packets.css';

/** The heights of the header, of a row, and of a row on a touch screen (px). */
const [HEAD, ROW, TOUCH_ROW] = [28, 28, 44];
/** Few columns on a phone, so that a packet's summary stays on screen. */
const fewColumns: readonly OwnColumn[] = ['time', 'from', 'to', 'info'];
/** The number of rows requested above the visible ones. */
const ROWS_BEFORE = 200;

/** Every packet of the run, as network analysers list them, with a display filter. */
export function Traffic({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const typed = useStore(session.store, (state) => state.filter?.text ?? '');
  const [first, setFirst] = useState(0);
  const chosen = useColumns();
  const columns = useMedia(PHONE) ? fewColumns : chosen;
  const { list, problem } = useTraffic(session, typed, first, columns);
  const [busy, setBusy] = useState(false);
  const isEmpty = list?.all === 0;
  const save = (saving: (signal: AbortSignal) => Promise<void>): void => {
    setBusy(true);
    void session.waitFor('export', saving).finally(() => setBusy(false));
  };
  const formatButton = (form: 'har' | 'shiviz', label: string, name: string): ReactNode => (
    <button
      type="button"
      className="btn small only-desk"
      disabled={busy || !list}
      title={name}
      aria-label={name}
      onClick={() => save(() => saveCapture(session, form))}
    >
      {label}
    </button>
  );
  return (
    <section className="drawerpage traffic" aria-label={text('drawer.name.packets')}>
      <div className="trafficbar">
        <FilterField session={session} list={list} problem={problem} typed={typed} />
        <button
          type="button"
          className="btn small"
          disabled={typed.trim() === '' || problem !== null || session.store.getState().info.fixed}
          onClick={() => void session.act({ kind: 'set-breakpoint', filter: typed.trim() })}
        >
          <Icon name="pause" size={14} />
          {text('packets.hold')}
        </button>
        <button
          type="button"
          className="btn small only-desk"
          disabled={busy || isEmpty}
          onClick={() => save(() => saveCapture(session, 'pcapng'))}
        >
          <Icon name="save" size={14} />
          {text('packets.export')}
        </button>
        <button
          type="button"
          className="btn small only-desk"
          disabled={busy || !list || isEmpty}
          onClick={() => save((signal) => saveTable(session, typed, columns, signal))}
        >
          CSV
        </button>
        {list?.forms.includes('har') ? formatButton('har', 'HAR', text('packets.requests')) : null}
        {formatButton('shiviz', 'ShiViz', text('packets.clocks'))}
        <ColumnsMenu names={list?.names ?? []} />
      </div>
      {list?.isCut ? <p className="listcut">{text('packets.cut', { count: formatCount(list.all) })}</p> : null}
      {list || problem ? null : <p className="empty">{text('packets.reading')}</p>}
      {list ? <Missing list={list} /> : null}
      {list && list.events.length > 0 ? <Rows session={session} list={list} ask={setFirst} columns={columns} /> : null}
    </section>
  );
}

/** Why the list is empty, or lacks messages that the stage shows. */
function Missing({ list: { all, events, hasLeftOut } }: { readonly list: PacketList }): ReactNode {
  const text = useText();
  if (all === 0) return <p className="empty">{text(hasLeftOut ? 'packets.no-format' : 'packets.none-sent')}</p>;
  return (
    <>
      {hasLeftOut ? <p className="listcut">{text('packets.no-format')}</p> : null}
      {events.length === 0 ? <p className="empty">{text('packets.none')}</p> : null}
    </>
  );
}

type RowsProps = {
  readonly session: Session;
  readonly list: PacketList;
  readonly ask: (first: number) => void;
  readonly columns: readonly string[];
};

/** The rows around the playhead, or around the scroll position. */
function Rows({ session, list, ask, columns }: RowsProps): ReactNode {
  const frame = useFrame(session);
  const selection = useStore(session.store, (state) => state.selection);
  const now = frame?.playhead.event ?? -1;
  const { events, rows } = list;
  const height = useMedia(PHONE) ? TOUCH_ROW : ROW;
  const flying = new Map(
    frame?.flights.map((flight) => [flight.packet, isAwaitingRelease(flight.flight) ? 'held' : 'flying'] as const),
  );
  // While the chosen packet is in flight, its row stays in view, since interventions on it show there.
  const [chosen, choose] = useState<{ readonly row: PacketRow; readonly index: number } | null>(null);
  const stays =
    chosen &&
    selection?.id === chosen.row.packet &&
    flying.has(chosen.row.packet) &&
    events[chosen.index] === chosen.row.event;
  const current = stays ? chosen.index : Math.max(0, lastAtMost(events, now));
  const { box, first, last, onScroll } = useRowWindow({ count: events.length, current, height, head: HEAD });
  const known = first >= list.first && last <= list.first + rows.length;
  useEffect(() => {
    if (!known) ask(Math.max(0, first - ROWS_BEFORE));
  }, [known, first, ask]);
  const from = Math.max(first, list.first);
  const shown = rows.slice(from - list.first, Math.max(0, last - list.first));
  // Only the middle row, which is in view, is a tab stop; otherwise Tab would visit every packet.
  const reachable = shown.filter(({ message }) => message !== null);
  const stop = reachable[reachable.length >> 1];
  return (
    <div ref={box} className="trafficrows" onScroll={onScroll}>
      <table className="tbl wide" aria-rowcount={events.length + 1}>
        <Head columns={columns} />
        <tbody>
          <Space height={from * height} />
          {shown.map((row, index) => (
            <Row
              key={row.number}
              session={session}
              row={row}
              columns={columns}
              place={from + index + 2}
              addresses={list.addresses}
              state={row.event > now ? 'future' : (flying.get(row.packet) ?? '')}
              isStop={row === stop}
              chosen={() => choose({ row, index: from + index })}
              isSelected={selection?.kind === 'packet' && selection.id === row.packet}
            />
          ))}
          <Space height={(events.length - from - shown.length) * height} />
        </tbody>
      </table>
    </div>
  );
}

/** A spacer for the rows that are not rendered. */
function Space({ height }: { readonly height: number }): ReactNode {
  return height > 0 ? <tr aria-hidden="true" style={{ height }} /> : null;
}

const numbers: readonly string[] = ['number', 'time', 'length'] satisfies OwnColumn[];

function Head({ columns }: { readonly columns: readonly string[] }): ReactNode {
  const text = useText();
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th key={column} scope="col" className={numbers.includes(column) ? 'n' : ''}>
            {isOwn(column) ? text(`packets.${column}`) : column}
          </th>
        ))}
      </tr>
    </thead>
  );
}

type RowProps = {
  readonly session: Session;
  readonly row: PacketRow;
  readonly columns: readonly string[];
  readonly place: number;
  readonly addresses: PacketList['addresses'];
  readonly state: '' | 'future' | 'flying' | 'held';
  readonly isSelected: boolean;
  readonly isStop: boolean;
  readonly chosen: () => void;
};

/** A click shows the packet: at its current position if it is in flight, otherwise at the time it was sent. */
function Row({ session, row, columns, place, addresses, state, isSelected, isStop, chosen }: RowProps): ReactNode {
  const names = sessionNames(session);
  const { number, event, time, packet, message, from, to, length } = row;
  const show = (): void => {
    session.player.pause();
    if (state === '' || state === 'future') session.player.seekEvent(event);
    session.select({ kind: 'packet', id: packet });
    chosen();
  };
  const end = (key: string, node: string): ReactNode => (
    <td key={key}>
      {names.node(node)} <span className="mono muted only-desk">{addresses.find((one) => one.node === node)?.ip}</span>
    </td>
  );
  const fields = fieldsOf(columns);
  const numberCell = (key: string, value: ReactNode): ReactNode => (
    <td key={key} className="n">
      {value}
    </td>
  );
  const cell = (column: string): ReactNode => {
    switch (column) {
      case 'number':
        return numberCell(column, number);
      case 'time':
        return numberCell(column, (time / SECOND).toFixed(6));
      case 'from':
        return end(column, from);
      case 'to':
        return end(column, to);
      case 'protocol':
        return <td key={column}>{row.spelling ?? protocolName(row.protocol)}</td>;
      case 'length':
        return numberCell(column, length);
      default:
        return (
          <td key={column} className="mono">
            {row.values?.[fields.indexOf(column)]}
          </td>
        );
    }
  };
  return (
    // The row's button is for the keyboard; the pointer can click the whole row.
    <tr
      className={state}
      aria-selected={isSelected}
      aria-rowindex={place}
      onClick={message === null ? undefined : show}
    >
      {columns.filter((column) => column !== 'info').map(cell)}
      <td className="says">
        <Says row={row} state={state} isStop={isStop} />
      </td>
    </tr>
  );
}

/** The arrow keys move between rows. Tab leaves the list from any row. */
function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const buttons = [...(event.currentTarget.closest('tbody')?.querySelectorAll('button') ?? [])];
  if (event.key === 'Tab') buttons.find(({ tabIndex }) => tabIndex === 0)?.focus({ preventScroll: true });
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  event.stopPropagation();
  buttons[buttons.indexOf(event.currentTarget) + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
}

/** A packet's summary and its outcome. */
function Says({
  row: { message, process, lost, changed, damaged },
  state,
  isStop,
}: Pick<RowProps, 'row' | 'state' | 'isStop'>): ReactNode {
  const text = useText();
  if (message === null) return <div className="muted">{text('packets.opening')}</div>;
  return (
    <div>
      {lost ? <b>{text('packets.lost')}</b> : null}
      {changed ? <b className="handtext">{text('packets.changed')}</b> : null}
      {damaged ? <b className="handtext">{text('packets.damaged')}</b> : null}
      <button type="button" className="inlineb" tabIndex={isStop ? 0 : -1} onKeyDown={moveFocus}>
        <Glyph glyph={glyphOf(message, process)} size={14} />
        {messageName(message, process)}
        <span className="muted">{describeMessage(message, process)}</span>
      </button>
      {state === 'flying' ? <span className="onway">{text('packets.flying')}</span> : null}
      {state === 'held' ? <span className="onway handtext">{text('packets.held')}</span> : null}
    </div>
  );
}
