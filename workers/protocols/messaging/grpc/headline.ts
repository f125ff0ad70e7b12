import { keyOf, longestSetting, timedByNotes } from '../../shared/folds/headline.ts';
import { grpcSettings } from './settings.ts';

/** The messages of a stream, from their sending to the end of their handling. */
export const grpcHeadline = timedByNotes({
  unit: 'messages',
  needs: longestSetting('grpc', grpcSettings, 'handling'),
  notes: {
    'grpc.send': (work, { node, number }) => work.send(keyOf(node, number)),
    'grpc.handled': (work, { peer, number }) => work.deliver(keyOf(peer, number)),
    'grpc.end'(work, { form }) {
      if (form === 'failed') for (const key of work.openKeys(null)) work.lose(key);
    },
  },
});
