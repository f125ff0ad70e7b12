import { useState, type ReactNode } from 'react';
import { isAwaitingRelease } from '../../../workers/core/model/packet.ts';
import { actionsOnLink, actionsOnNode } from '../../run/actions/actions.ts';
import { formatBytes, formatDuration, formatInstant } from '../../base/i18n/format.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { badgeText, describeDrawn } from '../../stage/scene/node-status.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { linkStateKey } from '../inspector/link-state.ts';
import { Pages } from '../inspector/Pages.tsx';
import { Glyph } from '../../base/protocols/Glyph.tsx';
import { Tabs } from '../../base/ui/Tabs.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import { glyphOf, messageName } from '../../base/protocols/appearance.ts';
import type { Frame, NodeAt, Session } from '../../run/state/types.ts';
import type { TextKey } from '../../base/i18n/keys.ts';
import type { ActionButtonsProps } from '../shared/InspectorHeader.tsx';
import './drawer.css';

type Page = 'nodes' | 'links' | 'messages';

/** The stage as tables with the same commands, for screen readers and for users who prefer text (key T). */
export function StageTables({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const frame = useFrame(session);
  const [page, setPage] = useState<Page>('nodes');
  if (!frame) return <section className="stagetable" aria-label={text('stage-table.title')} />;
  const tabs = [
    { id: 'nodes', name: text('stage-table.nodes'), count: frame.nodes.length },
    { id: 'links', name: text('stage-table.links'), count: frame.links.length },
    { id: 'messages', name: text('stage-table.messages'), count: frame.flights.length },
  ] as const;
  return (
    <section className="stagetable" aria-label={text('stage-table.title')}>
      <Tabs
        label={text('stage-table.title')}
        tabs={tabs}
        selected={page}
        select={setPage}
        className="tabs"
        tabClassName="tab"
      >
        <div className="drawerpage scrolls">
          {page === 'nodes' ? <Nodes session={session} frame={frame} /> : null}
          {page === 'links' ? <Links session={session} frame={frame} /> : null}
          {page === 'messages' ? <Messages session={session} frame={frame} /> : null}
        </div>
      </Tabs>
    </section>
  );
}

type TableProps<Row> = {
  readonly rows: readonly Row[];
  /** The text keys of the headings: of left-aligned columns, then of right-aligned ones. */
  readonly words: readonly TextKey[];
  readonly numbers: readonly TextKey[];
  readonly children: (row: Row) => ReactNode;
};

function Table<Row>({ rows, words, numbers, children }: TableProps<Row>): ReactNode {
  const text = useText();
  return (
    <table className="tbl wide">
      <thead>
        <tr>
          {words.map((key) => (
            <th key={key} scope="col">
              {text(key)}
            </th>
          ))}
          {numbers.map((key) => (
            <th key={key} scope="col" className="n">
              {text(key)}
            </th>
          ))}
        </tr>
      </thead>
      <Pages rows={rows} columns={words.length + numbers.length}>
        {children}
      </Pages>
    </table>
  );
}

type Props = { readonly session: Session; readonly frame: Frame };

function Nodes({ session, frame }: Props): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  return (
    <Table
      rows={frame.nodes}
      words={['stage-table.node', 'inspector.links.state', 'stage-table.shows']}
      numbers={['stage-table.commands']}
    >
      {(node) => (
        <tr key={node.spec.id}>
          <td>
            <button
              type="button"
              className="inlineb"
              onClick={() => session.select({ kind: 'node', id: node.spec.id })}
            >
              {names.long(node.spec.id)}
            </button>
          </td>
          <td>{text(node.paused ? 'node.paused' : node.up ? 'node.up' : 'node.crashed')}</td>
          <td>{shows(node, names)}</td>
          <td className="n">
            <Commands
              session={session}
              actions={actionsOnNode(node)}
              only={['crash', 'restart-node', 'resume-node']}
              of={names.long(node.spec.id)}
            />
          </td>
        </tr>
      )}
    </Table>
  );
}

/** A node's state as text: its processes' roles, badges, numbers, tables and arrows. */
function shows(node: NodeAt, names: DisplayNames): string {
  return node.processes
    .map(({ process, view }) => {
      const numbers = Object.entries(view.numbers).map(([name, value]) => `${name} ${value}`);
      return [process, view.role, badgeText(view.badge), ...numbers]
        .filter((part) => part !== undefined && part !== '')
        .join(' ');
    })
    .concat(describeDrawn(node, names))
    .join('; ');
}

function Links({ session, frame }: Props): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  return (
    <Table
      rows={frame.links}
      words={['stage-table.link', 'inspector.links.state']}
      numbers={['quantity.cost', 'quantity.latency', 'stage-table.commands']}
    >
      {(link) => {
        const { spec, state } = link;
        const key = linkStateKey(link, frame);
        const name = names.link(spec.id);
        return (
          <tr key={spec.id}>
            <td>
              <button type="button" className="inlineb" onClick={() => session.select({ kind: 'link', id: spec.id })}>
                {name}
              </button>
            </td>
            <td className={key === 'link.up' ? undefined : 'handtext'}>{text(key)}</td>
            <td className="n">{both(String(state.directions[0].cost), String(state.directions[1].cost))}</td>
            <td className="n">
              {both(formatDuration(state.directions[0].latency), formatDuration(state.directions[1].latency))}
            </td>
            <td className="n">
              <Commands session={session} actions={actionsOnLink(link)} only={['cut', 'restore']} of={name} />
            </td>
          </tr>
        );
      }}
    </Table>
  );
}

/** One value where both directions have the same. */
function both(there: string, back: string): string {
  return there === back ? there : `${there} / ${back}`;
}

function Messages({ session, frame }: Props): ReactNode {
  const text = useText();
  if (frame.flights.length === 0) return <p className="empty">{text('drawer.packets.none')}</p>;
  const names = sessionNames(session);
  return (
    <Table
      rows={frame.flights}
      words={['drawer.packets.message', 'drawer.packets.hop', 'drawer.packets.to']}
      numbers={['drawer.packets.size', 'drawer.packets.arrives', 'drawer.packets.packet']}
    >
      {({ packet, process, message, flight, to, bytes }) => (
        <tr key={packet}>
          <td>
            <button type="button" className="inlineb" onClick={() => session.select({ kind: 'packet', id: packet })}>
              <Glyph glyph={glyphOf(message, process)} size={14} />
              {messageName(message, process)}
            </button>
          </td>
          <td>{`${names.node(flight.from)} → ${names.node(flight.to)}`}</td>
          <td>{names.long(to)}</td>
          <td className="n">{formatBytes(bytes)}</td>
          <td className="n">
            {isAwaitingRelease(flight) ? text('drawer.packets.in-hand') : formatInstant(flight.arrive)}
          </td>
          <td className="n mono">{packet}</td>
        </tr>
      )}
    </Table>
  );
}

type CommandsProps = ActionButtonsProps & { readonly of: string };

/** A row's action buttons. Their accessible names include the row's subject. */
function Commands({ session, actions, only, of }: CommandsProps): ReactNode {
  const text = useText();
  if (session.store.getState().info.fixed) return null;
  return actions
    .filter(({ id }) => only.includes(id))
    .map(({ id, intervention }) => (
      <button
        key={id}
        type="button"
        className="command"
        aria-label={`${text(`act.${id}`)} ${of}`}
        onClick={() => void session.act(intervention)}
      >
        {text(`act.${id}`)}
      </button>
    ));
}
