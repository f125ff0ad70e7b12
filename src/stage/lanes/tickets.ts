/** A queue of tickets: its order, the owners of deleted tickets, and the watches. */
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Ticket, Tickets, ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import type { Frame } from '../../run/state/types.ts';

export type Card = Ticket & {
  /** `first` is at the head of the queue. A `gone` ticket has been deleted, and its owner does not know that yet. */
  readonly state: 'first' | 'waits' | 'gone';
  /** Whether the ticket's owner is down, or has forgotten the ticket. */
  readonly isOrphan: boolean;
};

/** A node's watch on the deletion of a card; with `card` null, on any change of the queue. */
export type Watch = { readonly node: NodeId; readonly card: Card | null };

/** Cards by their numbers, the lowest first. */
export type TicketLine = {
  readonly title: Tickets['title'];
  readonly cards: readonly Card[];
  readonly watches: readonly Watch[];
};

/** The queue according to its newest replica; null if no running node has one. */
export function ticketLineIn(nodes: Frame['nodes']): TicketLine | null {
  const views = nodes.flatMap(({ spec, up, processes }) =>
    up ? processes.map(({ view }): [NodeId, ProcessView] => [spec.id, view]) : [],
  );
  const [newest] = views.flatMap(([, { tickets }]) => tickets ?? []).toSorted((a, b) => b.version - a.version);
  if (!newest) return null;
  const held = views.flatMap(([, { ticket }]) => ticket ?? []);
  const listed = newest.list.map((ticket, at): Card => ({
    ...ticket,
    state: at === 0 ? 'first' : 'waits',
    isOrphan: !held.some(({ name }) => name === ticket.name),
  }));
  // A replica older than the version that an owner has seen cannot show that the ticket is gone.
  const gone = held.filter(
    ({ name, version }) => version <= newest.version && !listed.some((card) => card.name === name),
  );
  const cards = [
    ...listed,
    ...gone.map(({ owner, name, number }): Card => ({ owner, name, number, state: 'gone', isOrphan: false })),
  ].toSorted((a, b) => a.number - b.number);
  const watches = views.flatMap(([node, { ticket, watches: owner }]): readonly Watch[] => {
    if (!ticket) return [];
    const card = listed.findLast((each) => each.owner === owner && each.number < ticket.number);
    return ticket.watchesAll ? [{ node, card: null }] : card ? [{ node, card }] : [];
  });
  return { title: newest.title, cards, watches };
}
