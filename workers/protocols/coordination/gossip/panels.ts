/** What the page shows of a member: its view of the other members. */
import { tableForEach, tableGet, tableEntries } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Version, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { Message, Standing, State, Request } from './state.ts';
import { versionIn } from './versions.ts';
import { gossipAppearance } from './appearance.ts';
import { tablePanel, numberColumn, nodeColumn, codeColumn, highlightIf } from '../../shared/tables.ts';

/** The maximum number of rows of a list in the inspector. */
const ROWS_MAX = 100;

/** The maximum number of versions in a view. Rumours about members may take half of them. */
const KNOWN_MAX = 64;

/** A member's initial knowledge is news to one that joins, so in a small cluster the view lists that too. */
function listVersions({ news, members }: State): readonly Version[] {
  const fromStart: Version[] = [];
  if (members.size <= KNOWN_MAX / 2) {
    tableForEach(members, ({ incarnation, standing }, node) => {
      if (!news.some(({ item }) => item === node)) fromStart.push([node, versionIn(incarnation, standing)]);
    });
  }
  return [...fromStart, ...news.map(({ item, version }) => [item, version] as const)].slice(-KNOWN_MAX);
}

function project(state: State): ProcessView {
  const { id, phase, news, health, queue, members } = state;
  const found: { readonly [standing in Exclude<Standing, 'alive'>]: NodeId[] } = { suspect: [], dead: [], left: [] };
  tableForEach(members, ({ standing }, node) => {
    if (standing !== 'alive') found[standing].push(node);
  });
  const { suspect, dead, left } = found;
  const from = news.at(-1)?.from ?? null;
  return {
    glyph: 'member',
    ...(phase !== 'member' && { role: phase }),
    ...(phase !== 'left' && {
      knows: listVersions(state),
      gossip: { from: from === id ? null : from, doubted: suspect, gone: dead },
    }),
    numbers: {
      alive: members.size - suspect.length - dead.length - left.length,
      suspected: suspect.length,
      dead: dead.length,
      left: left.length,
      health,
      toTell: queue.length,
    },
  };
}

const weights: { readonly [standing in Standing]: number } = { suspect: 0, dead: 1, left: 2, alive: 3 };

/** Members with a notable status come first. */
function membersPanel(state: State): Panel {
  const members = tableEntries(state.members).sort(([, a], [, b]) => weights[a.standing] - weights[b.standing]);
  const title = { key: 'gossip.panel.members' };
  const aside = { key: 'gossip.panel.count', args: { members: state.members.size } };
  return tablePanel('members', { title, aside }, members.slice(0, ROWS_MAX), [
    nodeColumn('gossip.column.member', ([node]) => node),
    codeColumn('gossip.column.standing', ([, { standing }]) => standing),
    numberColumn('gossip.column.incarnation', ([, { incarnation }]) => incarnation),
    numberColumn('gossip.column.accusers', ([node]) => tableGet(state.suspicions, node)?.from.length ?? null),
    highlightIf(([, { standing }]) => standing === 'suspect'),
  ]);
}

function rumoursPanel({ queue, news }: State): Panel {
  return tablePanel('rumours', 'gossip.panel.rumours', queue.slice(0, ROWS_MAX), [
    codeColumn('gossip.column.rumour', ({ about, rumour }) =>
      rumour.kind === 'event' ? about : `${rumour.kind} ${rumour.node}`,
    ),
    nodeColumn('gossip.column.from', ({ about }) => news.find(({ item }) => item === about)?.from),
    numberColumn('gossip.column.told', ({ times }) => times),
  ]);
}

export const gossipPresenter: Presenter<State, Message, Request> = {
  ...gossipAppearance,
  project,
  panels: (state) => [membersPanel(state), rumoursPanel(state)],
};
