import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** From the first request for a piece to its arrival with the right hash. */
export const bittorrentHeadline = timedByNotes({
  unit: 'pieces',
  notes: {
    'bittorrent.ask': (work, { node, piece }) => work.request(keyOf(node, piece)),
    'bittorrent.piece': (work, { node, piece, damaged }) =>
      damaged ? work.fail(keyOf(node, piece)) : work.deliver(keyOf(node, piece)),
    'bittorrent.damaged': (work, { node, piece }) => work.fail(keyOf(node, piece)),
  },
});
