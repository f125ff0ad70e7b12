import { useEffect, type ReactNode } from 'react';
import type { LogCell, LogRow } from '../../../workers/core/model/presentation/chart.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { FittedText } from '../shared/FittedText.tsx';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { countColumns, markedIndex, shownIndexes, withTerms } from './columns.ts';
import { useLogRows } from './useLogRows.ts';
import './stage-logs.css';

/** The height of a line in an entry (px). */
const LINE = 14;
const HUES = ['k-blue', 'k-teal', 'k-violet', 'k-orange'];
/** The heights of the indexes above the rows and of the key below, and the largest height of a row (px). */
const [HEAD, KEY, ROW_MAX] = [24, 26, 58];

/** Terms without entries take no hue, so neighbours in a log differ. */
function huesOfTerms(rows: readonly LogRow[]): (term: number) => string {
  const terms = [...new Set(rows.flatMap(({ entries }) => entries.map(({ term }) => term)))].sort((a, b) => a - b);
  return (term) => HUES[(terms[0]! + terms.indexOf(term)) % HUES.length]!;
}

/** The ends of all logs, aligned by index. The hue is the term, and an uncommitted entry is dashed. */
export function StageLogs({ session, view, width, height }: StageViewProps): ReactNode {
  const text = useText();
  const rows = useLogRows(session, view.nodes).map((row) => (view.id === 'terms' ? withTerms(row) : row));
  const down = new Set(session.player.frame()?.nodes.flatMap(({ up, spec }) => (up ? [] : spec.id)));
  useMarkAtNodes(session, rows, view.mark, down);
  if (rows.length === 0) return <NothingYet session={session} view={view} />;
  const hueOf = huesOfTerms(rows);
  const names = sessionNames(session);
  const left = Math.min(width / 4, Math.max(44, ...rows.map(({ node }) => textWidth(names.node(node), 13) + 22)));
  const count = countColumns(rows, width - left);
  const marked = markedIndex(rows, view.mark);
  const indexes = shownIndexes(rows, marked, count);
  const column = (width - left - 2) / count;
  const pitch = Math.max(14, Math.min(ROW_MAX, (height - HEAD - KEY) / rows.length));
  const bottom = HEAD + pitch * rows.length;
  const shown = rows.flatMap(({ entries }) => entries.filter(({ index }) => indexes.includes(index)));
  const { processes } = session.store.getState().info.scenario;
  const termName = processes.map(({ protocol }) => appearanceOf(protocol)?.termName).find(Boolean) ?? 'stage.node.term';
  const size = { width: column - 6, height: pitch * 0.78 };
  return (
    <>
      <svg className="stagelogs" viewBox={`0 0 ${width} ${bottom + 4}`}>
        <text x={left / 2 - 4} y={HEAD / 2}>
          {text('logs.index')}
        </text>
        {indexes.map((index, at) => (
          <g key={index} transform={`translate(${left + at * column} 1)`}>
            {index === view.mark ? <rect className="viewmark" width={column} height={bottom + 1} rx={9} /> : null}
            <text x={column / 2} y={HEAD / 2}>
              {index - (indexes[at - 1] ?? index) > 1 ? `… ${index}` : index}
            </text>
          </g>
        ))}
        {rows.map((row, place) => (
          <g
            key={row.node}
            opacity={down.has(row.node) ? 0.45 : 1}
            transform={`translate(0 ${HEAD + (place + 0.5) * pitch})`}
          >
            <g className={classes('logowner', { leading: row.leads && !down.has(row.node) })}>
              <Box x={left / 2 - 4} width={left - 10} height={Math.min(26, size.height)} label={names.node(row.node)} />
            </g>
            {indexes.map((index, at) => (
              <Entry
                key={index}
                row={row}
                hueOf={hueOf}
                isDown={down.has(row.node)}
                index={index}
                mark={index === marked && view.mark}
                x={left + (at + 0.5) * column}
                {...size}
              />
            ))}
          </g>
        ))}
      </svg>
      <p className="viewkey">
        {[...new Set(shown.map(({ term }) => term))]
          .toSorted((a, b) => a - b)
          .map((term) => (
            <b key={term} className={hueOf(term)}>
              {text(runtimeKey(termName), { term })}
            </b>
          ))}
        {text('logs.key.dashed')}
      </p>
    </>
  );
}

/** Has the network show the marked entry at the nodes that have it. */
function useMarkAtNodes(
  { store }: StageViewProps['session'],
  rows: readonly LogRow[],
  mark: StageViewProps['view']['mark'],
  down: ReadonlySet<string>,
): void {
  const index = markedIndex(rows, mark);
  // A server that is down has forgotten what is committed, so the others tell.
  const committedElsewhere = ({ term }: LogCell): boolean =>
    rows.some((row) =>
      row.entries.some((each) => each.index === index && each.term === term && index <= row.committed),
    );
  const entries = rows.flatMap(({ node, committed, entries: all }) =>
    all
      .filter((entry) => entry.index === index && (mark === index || mark === entry.text))
      .map((entry) => ({
        node,
        text: entry.text,
        className: classes('entry', huesOfTerms(rows)(entry.term), {
          tentative: down.has(node) ? !committedElsewhere(entry) : entry.index > committed,
        }),
      })),
  );
  const written = JSON.stringify(entries);
  useEffect(() => store.setState({ markedEntries: JSON.parse(written) }), [store, written]);
  useEffect(() => () => store.setState({ markedEntries: [] }), [store]);
}

type Place = { readonly x: number; readonly width: number; readonly height: number };

type EntryProps = Place & {
  readonly row: LogRow;
  readonly index: number;
  readonly isDown: boolean;
  readonly mark: unknown;
  readonly hueOf: (term: number) => string;
};

function Entry({ row, index, isDown, mark, hueOf, ...place }: EntryProps): ReactNode {
  const entry = row.entries.find((each) => each.index === index);
  const deleted = row.deleted.find((each) => each.index === index);
  const state = isDown ? 'stored' : index <= row.committed ? 'firm' : 'tentative';
  const look = entry ? classes(hueOf(entry.term), state, { marked: entry.text === mark }) : 'vacant';
  return (
    <g className={look}>
      <Box {...place} label={entry?.text ?? (index < (row.entries[0]?.index ?? row.lastIndex + 1) ? '…' : '')} />
      {deleted ? (
        <FittedText
          className="overwritten halo"
          x={place.x}
          y={entry ? place.height / 2 : 0}
          room={place.width}
          size={11}
          text={deleted.text}
        />
      ) : null}
    </g>
  );
}

function Box({ x, width, height, label }: Place & { readonly label: string }): ReactNode {
  const lines = height >= 2 * LINE && textWidth(label, 11, true) > width ? splitInTwoLines(label) : [label];
  return (
    <>
      <rect x={x - width / 2} y={-height / 2} width={width} height={height} rx={6} />
      {lines.map((line, at) => (
        <FittedText
          key={at}
          x={x}
          y={(at - (lines.length - 1) / 2) * LINE}
          room={width - 6}
          size={Math.min(14, height - 2)}
          text={line}
        />
      ))}
    </>
  );
}

function splitInTwoLines(label: string): string[] {
  const words = label.split(' ');
  const middle = Math.ceil(words.length / 2);
  return [words.slice(0, middle).join(' '), words.slice(middle).join(' ')].filter(Boolean);
}
