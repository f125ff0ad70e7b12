import { emptyTable } from '../../../core/util/table.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { NodeList, Panel } from '../../../core/model/presentation/panel.ts';
import type { Version, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { forwardingPanel } from '../forwarding-panel.ts';
import { eachTightEdge } from '../shortest-path/equal-cost.ts';
import { linksMissing, sequenceText, subjectOf } from './lsa.ts';
import { segmentOf } from './neighbours.ts';
import { eachRecord, findLsaRecord } from './records.ts';
import { areaStatesOf } from './area-states.ts';
import { listedCount } from './retransmission.ts';
import { previousRoutes, shortestPathTree } from './routes/spf.ts';
import type { Copy, Database, Learnt, LinkDescription, Lsa, Message, Neighbour, State } from './state.ts';
import { linkStateAppearance, versionOfLsa, WITHDRAWN } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn, highlightIf } from '../../shared/tables.ts';

/** The maximum number of rows in the database panel. A larger database shows only its most recently learnt LSAs. */
const DATABASE_ROWS = 64;
/** The maximum number of links that a panel lists for one LSA. */
const LINKS_SHOWN = 8;

/** Memoises a panel by the object that it shows, so that events that leave the object unchanged share one panel. */
function remember<Key extends object, Value>(
  make: (key: Key, ...rest: readonly string[]) => Value,
): (key: Key, ...rest: readonly string[]) => Value {
  const made = new WeakMap<Key, Map<string, Value>>();
  return (key, ...rest) => {
    const name = rest.join(' ');
    const known = getOrInsert(made, key, () => new Map());
    return getOrInsert(known, name, () => make(key, ...rest));
  };
}

/**
 * The panel of the last SPF run's tree. The tree is computed again from that run's LSAs, so that the state need not
 * store it.
 */
const treePanel = remember((lsas: readonly Lsa[], root: NodeId, run: string): Panel => {
  const tree = shortestPathTree(lsas, root);
  const links = new Set<string>();
  if (tree) {
    eachTightEdge(tree.graph, tree.paths, (_node, _target, edge) => {
      const given = tree.graph.edges[edge]!;
      links.add(tree.links[given]!);
      const exit = tree.exits.get(given);
      if (exit !== undefined) links.add(exit);
    });
  }
  const order = tree ? [...tree.paths.order.subarray(0, tree.paths.settled)] : [];
  return {
    kind: 'tree',
    id: 'tree',
    title: { key: 'link-state.panel.tree', args: { run } },
    aside: { key: 'routing.panel.settled' },
    root,
    links: [...links],
    settled: order.map((node) => ({ node: tree!.ids[node]!, distance: tree!.paths.distances[node]! })),
  };
});

const forwarding = new WeakMap<object, Panel>();

function forwardingOf(state: State): Panel {
  const { routes } = state;
  const known = forwarding.get(routes);
  if (known) return known;
  const panel = forwardingPanel(routes, previousRoutes(state));
  // The panel of an empty table is not cached: all routers share one empty table object, but the panel also shows each
  // router's own previous routes.
  if (routes.size > 0) forwarding.set(routes, panel);
  return panel;
}

/**
 * A neighbour's state as routers print it, with its role on a shared segment: `Full/DR`. The role is that of this
 * router's own election, for the neighbour's Hellos confirm it only later.
 */
function phaseOf({ phase, node, shared }: Neighbour, state: State): string {
  if (!shared || phase === 'Down') return phase;
  const { designated, backup } = segmentOf(state, shared.over) ?? shared;
  return `${phase}/${designated === node ? 'DR' : backup === node ? 'BDR' : 'DROther'}`;
}

function neighboursPanel(state: State): Panel {
  const areas = areaStatesOf(state);
  const neighbours = state.beyond ? areas.flatMap((area) => area.neighbours) : state.neighbours;
  return neighbourTable(neighbours, ...areas.flatMap((area) => area.neighbours.map((each) => phaseOf(each, area))));
}

const neighbourTable = remember((neighbours: readonly Neighbour[], ...phases: readonly string[]): Panel => {
  const rows = neighbours.map((neighbour, at) => ({ ...neighbour, text: phases[at]! }));
  return tablePanel('neighbours', 'link-state.panel.neighbours', rows, [
    nodeColumn('link-state.column.neighbour', ({ node }) => node),
    column('link-state.column.state', ({ text, phase }) => ({
      value: text,
      style: phase === 'Full' ? 'code' : 'strong',
    })),
    numberColumn('routing.column.cost', ({ cost, carrier }) => ({ value: cost, style: carrier ? 'muted' : 'was' })),
    numberColumn('link-state.column.waiting', listedCount),
  ]);
});

function databasePanel({ database, recent, area, isBorder }: State): Panel {
  const rows: { readonly copy: Copy; readonly learnt: number }[] = [];
  if (database.size <= DATABASE_ROWS) eachRecord(database, (copy, learnt) => rows.push({ copy, learnt }));
  else rows.push(...recent.toReversed().flatMap((origin) => findLsaRecord(database, origin) ?? []));
  const title = isBorder
    ? { key: 'link-state.panel.database.area', args: { area: area! } }
    : { key: 'link-state.panel.database' };
  const aside = {
    key: rows.length < database.size ? 'link-state.panel.database.newest' : 'link-state.panel.database.size',
    args: { shown: rows.length, size: database.size },
  };
  return tablePanel(isBorder ? `database-${area}` : 'database', { title, aside }, rows, [
    nodeColumn('routing.column.router', ({ copy: { lsa } }) => lsa.other?.by ?? lsa.origin),
    codeColumn('link-state.column.sequence', ({ copy: { lsa } }) => sequenceText(lsa.sequence)),
    column('link-state.column.links', ({ copy: { lsa } }) =>
      lsa.other
        ? { value: `link-state.type.${lsa.other.type}`, isText: true, nodes: costsOf(lsa.links) }
        : { value: null, ...linkList(lsa.links) },
    ),
    numberColumn('link-state.column.learnt', ({ learnt }) => (learnt / SECOND).toFixed(3)),
    highlightIf(({ copy: { lsa } }) => lsa.origin === recent.at(-1)),
  ]);
}

/** Links by the names of the neighbours, with their costs. */
function costsOf(links: readonly LinkDescription[]): NodeList {
  return links.map(({ neighbour, cost }) => ({ node: neighbour, value: cost }));
}

/** The first links of an LSA. */
function linkList(links: readonly LinkDescription[]): { readonly nodes: NodeList; readonly value?: string } {
  const nodes = costsOf(links.slice(0, LINKS_SHOWN));
  return links.length > LINKS_SHOWN ? { nodes, value: '…' } : { nodes };
}

const lastPanel = remember(({ lsa, before, from }: Learnt): Panel => {
  const removed = before ? linksMissing(before.links, lsa.links) : [];
  const added = before ? linksMissing(lsa.links, before.links) : [];
  return {
    kind: 'fields',
    id: 'last',
    title: {
      key: lsa.other ? `link-state.panel.last.${lsa.other.type}` : 'link-state.panel.last',
      args: { origin: subjectOf(lsa), from },
    },
    fields: [
      {
        name: 'sequence',
        ...(before && { was: `…${sequenceText(before.sequence).slice(-2)}` }),
        value: sequenceText(lsa.sequence),
      },
      { name: lsa.other?.type === 'summary' ? 'routing.column.distance' : 'links', value: '', ...linkList(lsa.links) },
      ...(removed.length > 0 ? [{ name: 'link-state.field.removed', value: '', ...linkList(removed) }] : []),
      ...(added.length > 0 ? [{ name: 'link-state.field.added', value: '', ...linkList(added) }] : []),
    ],
  };
});

function numbersOf(state: State): ProcessView['numbers'] {
  const parts = areaStatesOf(state);
  const sum = (count: (part: State) => number): number => parts.reduce((total, part) => total + count(part), 0);
  return {
    lsas: sum(({ database }) => database.size),
    full: sum(({ neighbours }) => neighbours.filter((neighbour) => neighbour.phase === 'Full').length),
    routes: (state.together ?? state.routes).size,
    runs: sum(({ spf }) => spf.runs),
  };
}

function groupsOf(state: State): Pick<ProcessView, 'groups'> {
  return state.area === undefined
    ? {}
    : { groups: areaStatesOf(state).map(({ area }) => ({ key: 'link-state.area', args: { area: area! } })) };
}

/**
 * The badge beside a router: `max` while it is withdrawn for maintenance, or else `DR` or `BDR` if it is a segment's
 * designated router or backup.
 */
function badgeOf({ withdrawn, segments }: State): Pick<ProcessView, 'badge'> {
  if (withdrawn) return { badge: WITHDRAWN };
  const parts = segments?.flatMap(({ part }) => (part === 'DR' ? ['DR'] : part === 'Backup' ? ['BDR'] : [])) ?? [];
  return parts.length > 0 ? { badge: parts.join(' ') } : {};
}

const versions = new WeakMap<Lsa, Version>();

/** An LSA's version for the view. The object is cached, so that all routers with the same instance share it. */
function versionOf(lsa: Lsa): Version {
  return getOrInsert(versions, lsa, () => versionOfLsa(lsa));
}

const learnt = new WeakMap<readonly NodeId[], readonly Version[]>();

/**
 * Above this number of LSAs, a router reports only a few of them to the page, because its display data is rebuilt at
 * every event.
 */
const LARGE = 200;
/** The maximum number of LSAs that a router reports to the page as known, for drawing how an LSA spreads. */
const KNOWN_MAX = 64;
const LISTED_OF_LARGE = 16;

function isLarge({ size }: Database): boolean {
  return size > LARGE;
}

/**
 * The name and sequence number of each recently learnt LSA. The cache key is the array `recent`, which is replaced
 * whenever an LSA is installed.
 */
function versionsOf({ database, recent }: State): readonly Version[] {
  return getOrInsert(learnt, recent, () => {
    const told = isLarge(database) ? recent.slice(-LISTED_OF_LARGE) : recent;
    return told.flatMap((origin) => {
      const record = findLsaRecord(database, origin);
      return record ? [versionOf(record.copy.lsa)] : [];
    });
  });
}

export const linkStatePresenter: Presenter<State, Message> = {
  ...linkStateAppearance,
  project: (state) => {
    if (state.passive) return { glyph: 'segment', numbers: {}, ...groupsOf(state) };
    return {
      glyph: 'router',
      ...badgeOf(state),
      numbers: numbersOf(state),
      knows: state.beyond ? areaStatesOf(state).flatMap(versionsOf).slice(-KNOWN_MAX) : versionsOf(state),
      // Tells the page that the list of known LSAs is incomplete: the database is too large to list, or the router sees
      // only its own areas.
      ...((isLarge(state.database) || state.area !== undefined) && { knowsMore: true }),
      ...groupsOf(state),
    };
  },
  panels(state) {
    if (state.passive) return [];
    const { spf, last, together } = state;
    return [
      ...(spf.runs > 0
        ? [
            together ? forwardingPanel(together, emptyTable()) : forwardingOf(state),
            treePanel(spf.lsas, state.id, String(spf.runs)),
          ]
        : []),
      ...(last ? [lastPanel(last)] : []),
      neighboursPanel(state),
      ...areaStatesOf(state).map(databasePanel),
    ];
  },
};
