import { tableForEach, tableGet } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { TextRef, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { splitNames } from '../../../core/util/names.ts';
import { costVia, relationOf } from './policy.ts';
import type { Message, State } from './state.ts';
import { pathVectorAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn } from '../../shared/tables.ts';

/** Only a destination's first row, that of the chosen path, names it. */
type Row = { readonly to?: string; readonly path: readonly string[]; readonly cost: number };

/** The maximum number of rows in a panel. */
const ROWS = 64;

function waysPanel({ choices, neighbours }: State): Panel {
  const rows: Row[] = [];
  tableForEach(choices, (choice, to) => {
    if (choice.link === null) return;
    rows.push({ to, path: choice.path.slice(1), cost: choice.cost });
    for (const { link, offers, cost } of neighbours) {
      const offer = link === choice.link ? undefined : tableGet(offers, to);
      if (offer) rows.push({ path: offer.path, cost: costVia(offer, cost) });
    }
  });
  const styleOf = ({ to }: Row) => (to === undefined ? 'muted' : 'strong');
  const title = { key: 'path-vector.panel.ways' };
  const aside = { key: 'path-vector.panel.ways.chosen' };
  return tablePanel('ways', { title, aside }, rows.slice(0, ROWS), [
    nodeColumn('routing.column.destination', ({ to }) => to),
    column('path-vector.column.path', (row) => ({
      value: null,
      nodes: row.path.map((node) => ({ node })),
      style: styleOf(row),
    })),
    numberColumn('routing.column.cost', (row) => ({ value: row.cost, style: styleOf(row) })),
  ]);
}

/** The path to the followed network, as `1→3→0`. If that is too long, only the path's length. */
function badgeOf({ id, destination, choices }: State): string | TextRef | null {
  if (destination === '' || destination === id) return null;
  const choice = tableGet(choices, destination);
  if (!choice) return { key: 'path-vector.badge.none' };
  const way = choice.path.join('→');
  return way.length <= 9 ? way : { key: 'path-vector.badge', args: { to: destination, cost: choice.cost } };
}

/** Both ends of a link report the same label, so it stays visible while one end is down. */
function relationsOf(state: State): Pick<ProcessView, 'relations'> {
  if (state.providers.length === 0) return {};
  const relations = state.neighbours.map(({ link, node }) => {
    const relation = relationOf(state, state.id, node);
    if (relation === 'peer') return { link, says: { key: 'path-vector.link.peers' } };
    return {
      link,
      says: { key: 'path-vector.link.customer', args: { node: relation === 'provider' ? node : state.id } },
    };
  });
  return { relations };
}

/** The paths that a network ranks, the best first, with the one in use marked. */
function rankingOf({ id, rankings }: State, used: readonly string[]): Pick<ProcessView, 'table'> {
  const paths = rankings.map((each) => splitNames(each)).filter(([first]) => first === id);
  const table = paths.map((path, at) => ({
    heading: paths.length === 1 ? 'path-only' : at === 0 ? 'path-preferred' : 'path-fallback',
    value: path.join('→'),
    isChosen: path.join() === used.join(),
  }));
  return table.length > 0 ? { table } : {};
}

export const pathVectorPresenter: Presenter<State, Message> = {
  ...pathVectorAppearance,
  project(state) {
    const badge = badgeOf(state);
    const path = tableGet(state.choices, state.destination)?.path ?? [];
    return {
      glyph: 'network',
      numbers: { routes: state.routes.size, sessions: state.neighbours.filter(({ open }) => open).length },
      ...relationsOf(state),
      ...rankingOf(state, path),
      ...(badge !== null && { badge, arrows: [{ name: 'next-hop', to: path.slice(1, 2) }] }),
    };
  },
  panels: (state) => [waysPanel(state)],
};
