import { useLayoutEffect, useRef, type ReactNode } from 'react';
import type { LogCell, LogRow } from '../../../workers/core/model/presentation/chart.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import './logs.css';

/** The number of newest entries that show their commands. Older ones show only their terms. */
const WIDE_ENTRIES = 10;
/** From this many equal entries in a row, only their terms are shown. */
const SAME_MIN = 5;
/** With more logs than this, the rows are shorter, to fit into the drawer. */
const ROOMY_MAX = 5;

/** The first index whose entry differs from the first entry. */
function endOfSame(rows: readonly LogRow[], last: number): number {
  const cells = rows.flatMap(({ entries }) => entries);
  return Math.min(last + 1, ...cells.filter(({ text }) => text !== cells[0]!.text).map(({ index }) => index));
}

/** All logs of a cluster, aligned by index. */
export function Logs({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const rows = useMeasures(session)?.logs ?? [];
  const name = text('drawer.name.logs');
  const box = useRef<HTMLElement>(null);
  const last = Math.max(
    0,
    ...rows.flatMap(({ entries, deleted }) => [entries.at(-1)?.index ?? 0, deleted.at(-1)?.index ?? 0]),
  );
  const first = Math.min(last, ...rows.flatMap(({ entries }) => entries[0]?.index ?? last));
  const cells = rows.flatMap(({ entries, deleted }) => [...entries, ...deleted]);
  const indexes = [...new Set(cells.map(({ index }) => index))].filter((index) => index >= first).sort((a, b) => a - b);
  const same = endOfSame(rows, last);
  const isNarrow = (index: number): boolean =>
    index <= last - WIDE_ENTRIES || (same - first >= SAME_MIN && index < same);
  // The newest entries are at the right.
  useLayoutEffect(() => {
    if (box.current) box.current.scrollLeft = box.current.scrollWidth;
  }, [last]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <section ref={box} className="drawerpage scrolls logs" aria-label={name} tabIndex={0}>
      <LogsKey />
      <table className={rows.length > ROOMY_MAX ? 'low' : undefined}>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">{text('logs.server')}</span>
            </th>
            {indexes.map((index) => (
              <th key={index} scope="col" className={isNarrow(index) ? 'narrow' : ''}>
                {index}
              </th>
            ))}
            <th scope="col" className="n">
              {text('logs.match')}
            </th>
            <th scope="col" className="n">
              {text('logs.next')}
            </th>
          </tr>
        </thead>
        {rows.map((row) => (
          <Log
            key={row.node}
            row={row}
            indexes={indexes}
            isNarrow={isNarrow}
            label={sessionNames(session).node(row.node)}
          />
        ))}
      </table>
    </section>
  );
}

type LogProps = {
  readonly row: LogRow;
  readonly indexes: readonly number[];
  readonly isNarrow: (index: number) => boolean;
  readonly label: string;
};

/** A server's log, and below it the entries that the server had to delete. */
function Log({ row, indexes, isNarrow, label }: LogProps): ReactNode {
  const text = useText();
  const { leads, entries, lastIndex, committed, next, match, deleted } = row;
  const cells = new Map(entries.map((entry) => [entry.index, entry]));
  const gone = new Map(deleted.map((entry) => [entry.index, entry]));
  return (
    <tbody>
      <tr>
        <th scope="row" rowSpan={deleted.length > 0 ? 2 : 1}>
          <span className={leads ? 'owner leads' : 'owner'}>{label}</span>
        </th>
        {indexes.map((index) => {
          const state = `${index <= committed ? 'committed' : ''} ${index === next ? 'next' : ''} ${isNarrow(index) ? 'narrow' : ''}`;
          return (
            <td key={index} className={state}>
              <Entry entry={cells.get(index)} isOld={index <= lastIndex} isNarrow={isNarrow(index)} />
            </td>
          );
        })}
        {leads ? (
          <td colSpan={2} className="n leader">
            {text('logs.leader')}
          </td>
        ) : (
          <>
            <td className="n">{match ?? '–'}</td>
            <td className="n">
              <b>{next ?? '–'}</b>
            </td>
          </>
        )}
      </tr>
      {deleted.length > 0 ? (
        <tr className="deleted">
          {indexes.map((index) => (
            <td key={index} className={isNarrow(index) ? 'narrow' : ''}>
              <Entry entry={gone.get(index)} isOld={false} isNarrow={isNarrow(index)} />
            </td>
          ))}
          <td colSpan={2} className="n">
            {text('logs.deleted', { count: deleted.length })}
          </td>
        </tr>
      ) : null}
    </tbody>
  );
}

type EntryProps = {
  readonly entry: LogCell | undefined;
  /** Whether a snapshot has replaced the entry. */
  readonly isOld: boolean;
  readonly isNarrow: boolean;
};

function Entry({ entry, isOld, isNarrow }: EntryProps): ReactNode {
  if (!entry) return isOld ? <span className="entry replaced" /> : null;
  const { term, text } = entry;
  return (
    <span className={`entry o${shadeOf(term)}`} title={`${term} ${text}`}>
      <b>{term}</b>
      {isNarrow ? null : <code>{text}</code>}
    </span>
  );
}

/** The number of shades that terms cycle through, so that adjacent terms differ. */
const SHADES = 3;

function shadeOf(term: number): number {
  return ((term - 1) % SHADES) + 1;
}

function LogsKey(): ReactNode {
  const text = useText();
  return (
    <p className="logskey">
      <span>
        <i className="entry o1">
          <b>1</b>
        </i>{' '}
        <i className="entry o2">
          <b>2</b>
        </i>{' '}
        {text('logs.key.term')}
      </span>
      <span>
        <i className="line" /> {text('logs.key.committed')}
      </span>
      <span>
        <i className="bar" /> {text('logs.key.next')}
      </span>
    </p>
  );
}
