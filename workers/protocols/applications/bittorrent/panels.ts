import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { QueueCell, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { Message, State } from './state.ts';
import { countOf, has } from './swarm.ts';
import { bittorrentAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn } from '../../shared/tables.ts';

/** The maximum number of pieces drawn per peer. */
const CELLS = 32;

/** Owned pieces are dark, requested ones dashed, and damaged ones light with a cross. */
function cellsOf({ pieces, damaged, links }: State): readonly QueueCell[] {
  const isAsked = (piece: number): boolean => links.some(({ asked }) => asked.includes(piece));
  return Array.from(pieces.slice(0, CELLS), (_digit, piece) => ({
    text: damaged.includes(piece) ? '×' : String(piece),
    state: damaged.includes(piece) ? 'waits' : has(pieces, piece) ? 'works' : isAsked(piece) ? 'held' : 'over',
  }));
}

function project(state: State): ProcessView {
  if (state.role === 'network') return { glyph: 'network', numbers: {} };
  const [have, pieces] = [countOf(state.pieces), state.pieces.length];
  const says = { key: 'bittorrent.says.have', args: { have: have - state.damaged.length, pieces } };
  return {
    glyph: 'sharer',
    queues: [{ name: '', cells: cellsOf(state), length: Math.min(pieces, CELLS), isWhole: true, says }],
    numbers: { have, peers: state.links.length },
  };
}

const mark = (isSo: boolean): string => (isSo ? '✓' : '–');

function panels({ role, links }: State): readonly Panel[] {
  if (role === 'network') return [];
  return [
    tablePanel('peers', 'bittorrent.panel.peers', links, [
      nodeColumn('bittorrent.column.peer', ({ peer }) => peer),
      numberColumn('bittorrent.column.has', ({ theirs }) => countOf(theirs)),
      column('bittorrent.column.gets', ({ isChoked, theyInterest }) => mark(!isChoked && theyInterest)),
      column('bittorrent.column.gives', ({ theyChoke, isInterested }) => mark(!theyChoke && isInterested)),
      numberColumn('bittorrent.column.received', ({ received }) => received),
      column('bittorrent.column.asked', ({ asked }) => asked.join(', ')),
    ]),
  ];
}

export const bittorrentPresenter: Presenter<State, Message> = { ...bittorrentAppearance, project, panels };
