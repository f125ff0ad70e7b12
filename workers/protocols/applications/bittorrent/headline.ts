import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** From the first request for a piece to its arrival with the right hash. */
export const bittorrentHeadline = timedByNotes({
  unit: 'pieces',
  notes: {
    'bittorrent.ask': (watch, { node, piece }) => watch.request(keyOf(node, piece)),
    'bittorrent.piece': (watch, { node, piece }) => watch.deliver(keyOf(node, piece)),
    'bittorrent.damaged': (watch, { node, piece }) => watch.fail(keyOf(node, piece)),
  },
});
