import { memo, useContext, type ReactNode } from 'react';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Cell, NodeList, Panel } from '../../../workers/core/model/presentation/panel.ts';
import type { TextRef } from '../../../workers/core/model/presentation/process-view.ts';
import { NamesContext, type DisplayNames } from '../../base/i18n/names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { hasText, useText, translateOr } from '../../base/i18n/text.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';
import { Pages } from './Pages.tsx';
import { Section } from '../../base/ui/Section.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';

// Only balancers that choose by hash need this panel.
const HashPanel = lazyComponent(() => import('./hash/HashPanels.tsx'), 'HashPanel');
const LogPanel = lazyComponent(() => import('./LogPanel.tsx'), 'LogPanel');

const StepsPanel = lazyComponent(() => import('./StepsPanel.tsx'), 'StepsPanel');

type Props<Kind extends Panel['kind'] = Panel['kind']> = {
  readonly session: Session;
  readonly panel: Extract<Panel, { kind: Kind }>;
};

/** One panel of a process, in the closed vocabulary of `workers/core/model/presentation/process-view.ts`. */
export function PanelView({ session, panel }: Props): ReactNode {
  return (
    <Section title={<Title of={panel.title} />} {...(panel.aside ? { aside: <Title of={panel.aside} /> } : {})}>
      <PanelBody session={session} panel={panel} />
    </Section>
  );
}

export function PanelBody({ session, panel }: Props): ReactNode {
  switch (panel.kind) {
    case 'table':
      return <TablePanel session={session} panel={panel} />;
    case 'tree':
      return <TreePanel session={session} panel={panel} />;
    case 'fields':
      return <FieldsPanel session={session} panel={panel} />;
    case 'steps':
      return <StepsPanel table={panel.table} />;
    case 'log':
      return <LogPanel panel={panel} />;
    case 'hash-ring':
    case 'hash-table':
      return <HashPanel panel={panel} />;
  }
}

export function Title({ of: { key, args } }: { readonly of: TextRef }): ReactNode {
  return <Text id={runtimeKey(key)} args={args ?? {}} />;
}

/**
 * Translates a field or column name if the protocol has a text for it. Other names are identifiers, and stay as they
 * are.
 */
function useLabel(): (name: string) => string {
  useText();
  return (name) => translateOr(name, name);
}

/** A table with more rows than this lays out only its visible part. */
const LONG = 40;

function TablePanel({ session, panel }: Props<'table'>): ReactNode {
  const label = useLabel();
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <section className={panel.rows.length > LONG ? 'tablebox long' : 'tablebox'} tabIndex={0}>
      <table className="tbl fib">
        <thead>
          <tr>
            {panel.columns.map(({ title, align }) => (
              <th key={title} scope="col" className={align === 'end' ? 'n' : undefined}>
                {label(title)}
              </th>
            ))}
          </tr>
        </thead>
        <Pages rows={panel.rows} columns={panel.columns.length}>
          {({ cells, highlight }, index) => (
            <tr key={index} className={highlight ? 'hl' : undefined}>
              {cells.map((cell, column) => (
                <CellView
                  key={panel.columns[column]?.title ?? column}
                  session={session}
                  cell={cell}
                  end={panel.columns[column]?.align === 'end'}
                />
              ))}
            </tr>
          )}
        </Pages>
      </table>
    </section>
  );
}

type CellProps = { readonly session: Session; readonly cell: Cell; readonly end: boolean };

const CellView = memo(DrawnCell, (before, after) => {
  const a = before.cell;
  const b = after.cell;
  return (
    before.session === after.session &&
    before.end === after.end &&
    a.value === b.value &&
    a.node === b.node &&
    a.nodes === b.nodes &&
    a.style === b.style
  );
});

function DrawnCell({ session, cell, end }: CellProps): ReactNode {
  const names = sessionNames(session);
  const { node, nodes, style } = cell;
  const label = useLabel();
  const value = cell.isText ? label(String(cell.value)) : (cell.value ?? '');
  const named = node === undefined ? value : style === 'code' ? names.node(node) : names.long(node);
  const shown = nodes ? listText(nodes, names, String(value)) : named;
  const light = (id: NodeId | null): void => names.light?.(id);
  return (
    <td
      className={[end ? 'n' : '', style ?? ''].join(' ').trim() || undefined}
      onPointerEnter={node === undefined ? undefined : () => light(node)}
      onPointerLeave={node === undefined ? undefined : () => light(null)}
    >
      {style === 'was' && shown !== '' ? <s>{shown}</s> : shown}
    </td>
  );
}

/** A list such as `HSTN 902, IPLS 548`, followed by `after`. */
function listText(nodes: NodeList, names: DisplayNames, after: string): string {
  const items = nodes.map(({ node, value }) =>
    value === undefined ? names.node(node) : `${names.node(node)} ${value}`,
  );
  return [...items, ...(after === '' ? [] : [after])].join(', ');
}

/** The maximum number of chips shown for a shortest-path search. The last ones show its current position. */
const CHIPS = 120;

function TreePanel({ panel }: Props<'tree'>): ReactNode {
  const text = useText();
  const names = useContext(NamesContext);
  const hidden = Math.max(0, panel.settled.length - CHIPS);
  return (
    <>
      {hidden > 0 ? <p className="muted">{text('inspector.tree.before', { count: hidden })}</p> : null}
      <ol className="settle" start={hidden + 1}>
        {panel.settled.slice(hidden).map(({ node, distance, current }) => (
          <li
            key={node}
            className={current ? 'cur' : undefined}
            onPointerEnter={() => names.light?.(node)}
            onPointerLeave={() => names.light?.(null)}
          >
            <b>{names.node(node)}</b>
            <span>{distance}</span>
          </li>
        ))}
      </ol>
    </>
  );
}

/** A list without spaces wraps after a comma. Wrapped anywhere, 21 would read as 2 and 1. */
function breakable(value: string): ReactNode {
  return value.split(/(?<=,)/).flatMap((part, at) => (at === 0 ? part : [<wbr key={at} />, part]));
}

function FieldsPanel({ panel }: Props<'fields'>): ReactNode {
  const text = useText();
  const label = useLabel();
  const names = useContext(NamesContext);
  const said = (value: string | TextRef): string =>
    typeof value === 'string' ? value : text(runtimeKey(value.key), value.args, names);
  return (
    <dl className="pairs">
      {panel.fields.map(({ name, was, changedFrom, value, nodes }) => (
        <div key={JSON.stringify(name)} className={changedFrom === undefined ? undefined : 'hl'}>
          <dt className={typeof name === 'string' && hasText(name) ? 'words' : undefined}>
            {typeof name === 'string' ? label(name) : said(name)}
          </dt>
          {was === undefined ? null : <dd className="note">{text('inspector.was', { value: was })}</dd>}
          <dd className="value">
            {changedFrom === undefined ? null : (
              <>
                <s>{changedFrom}</s> →{' '}
              </>
            )}
            {nodes ? listText(nodes, names, said(value)) : breakable(said(value))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
