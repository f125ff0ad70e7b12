import type { ProtocolView } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { QueueCell, View } from '../../../core/model/presentation/view.ts';
import type { Message, State } from './state.ts';
import { countOf, has } from './swarm.ts';
import { bittorrentAppearance } from './view.ts';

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

function project(state: State): View {
  if (state.role === 'network') return { glyph: 'network', numbers: {} };
  const [have, pieces] = [countOf(state.pieces), state.pieces.length];
  const says = { key: 'bittorrent.says.have', args: { have: have - state.damaged.length, pieces } };
  return {
    glyph: 'sharer',
    queues: [{ name: '', cells: cellsOf(state), length: Math.min(pieces, CELLS), isWhole: true, says }],
    numbers: { have, peers: state.links.length },
  };
}

const mark = (isSo: boolean): { readonly value: string } => ({ value: isSo ? '✓' : '–' });

function panels({ role, links }: State): readonly Panel[] {
  if (role === 'network') return [];
  return [
    {
      kind: 'table',
      id: 'peers',
      title: { key: 'bittorrent.panel.peers' },
      columns: [
        { title: 'bittorrent.column.peer' },
        { title: 'bittorrent.column.has', align: 'end' },
        { title: 'bittorrent.column.gets' },
        { title: 'bittorrent.column.gives' },
        { title: 'bittorrent.column.received', align: 'end' },
        { title: 'bittorrent.column.asked' },
      ],
      rows: links.map(({ peer, theirs, isChoked, theyChoke, theyInterest, isInterested, received, asked }) => ({
        cells: [
          { value: peer, node: peer },
          { value: countOf(theirs) },
          mark(!isChoked && theyInterest),
          mark(!theyChoke && isInterested),
          { value: received },
          { value: asked.join(', ') },
        ],
      })),
    },
  ];
}

export const bittorrentView: ProtocolView<State, Message> = { ...bittorrentAppearance, project, panels };
