import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, TextRef, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { Clock, Message, ServerState, State } from './state.ts';
import { itemsOf } from './versions.ts';
import { multiPrimaryAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn } from '../../shared/tables.ts';

/** The maximum numbers of versions and items drawn. */
const [ROWS, CELLS] = [3, 32];

/** A time in seconds, truncated to milliseconds. */
const secondsOf = (time: Nanoseconds): number => Math.floor(time / MILLISECOND) / 1000;
const clockText = (clock: Clock): string => clock.map(({ node, count }) => `${node} ${count}`).join(', ');

/**
 * An item is dark until all databases are known to have it. Items overwritten before replication come first, in grey.
 */
function rowsOf({ cart, others, gone, resolution }: ServerState): readonly Queue[] {
  const cellsOf = (items: readonly string[]): readonly QueueCell[] =>
    items.map((text) => ({ text, state: others.every((other) => other.items.includes(text)) ? 'waits' : 'works' }));
  const row = (items: readonly string[], says: TextRef, lost: readonly string[] = []): Queue => {
    const cells = [...lost.map((text): QueueCell => ({ text, state: 'over' })), ...cellsOf(items)];
    return { name: '', cells: cells.slice(-CELLS), length: cells.length, says };
  };
  const { versions } = cart;
  if (resolution === 'set' || versions.length === 0) {
    const items = itemsOf(cart);
    return [row(items, { key: 'multi-primary.says.items', args: { count: items.length } })];
  }
  const says = resolution === 'siblings' ? 'multi-primary.says.version' : 'multi-primary.says.time';
  return versions
    .slice(-ROWS)
    .map(({ items, node, count, time }) =>
      row(items, { key: says, args: { node, count, time: secondsOf(time) } }, gone),
    );
}

function project(state: State): ProcessView {
  if (state.role === 'client') {
    const { asked, saved } = state;
    if (!asked || asked.item === '') return { glyph: 'shopper', numbers: { saved } };
    const key = asked.removes ? 'multi-primary.says.removes' : 'multi-primary.says.adds';
    return { glyph: 'shopper', says: { key, args: { item: asked.item } }, numbers: { saved } };
  }
  return {
    glyph: 'primary',
    queues: rowsOf(state),
    numbers: { versions: state.cart.versions.length, items: itemsOf(state.cart).length },
  };
}

function panels(state: State): readonly Panel[] {
  if (state.role === 'client') {
    const { number, saved, server } = state;
    const fields = [
      { name: 'multi-primary.field.changes', value: String(number) },
      { name: 'multi-primary.field.saved', value: String(saved) },
      { name: 'multi-primary.field.server', value: server },
    ];
    return [fieldsPanel('shopper', 'multi-primary.panel.client', fields)];
  }
  const { cart, others } = state;
  const clocks = [{ node: null, clock: cart.clock }, ...others];
  return [
    tablePanel('versions', 'multi-primary.panel.versions', cart.versions.slice(-CELLS), [
      nodeColumn('multi-primary.column.by', ({ node }) => node),
      numberColumn('multi-primary.column.change', ({ count }) => count),
      numberColumn('multi-primary.column.time', ({ time }) => secondsOf(time)),
      column('multi-primary.column.items', ({ items }) => items.join(', ')),
    ]),
    tablePanel('clocks', 'multi-primary.panel.clocks', clocks, [
      column('multi-primary.column.database', ({ node }) => (node === null ? '–' : { value: node, node })),
      column('multi-primary.column.knows', ({ node, clock }) =>
        node === null ? { value: clockText(clock), style: 'strong' } : clockText(clock),
      ),
    ]),
  ];
}

export const multiPrimaryPresenter: Presenter<State, Message> = { ...multiPrimaryAppearance, project, panels };
