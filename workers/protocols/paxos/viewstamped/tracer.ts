import { placeAt } from '../log.ts';
import { logTracer } from '../../shared/tracers/log.ts';
import { viewstampedElection } from './charts.ts';
import type { Message, State } from './state.ts';

export const viewstampedTracer = logTracer({
  protocol: 'viewstamped',
  words: viewstampedElection,
  refuses: ['viewstamped.refused'],
  entryAt: ({ log }: State, op) => placeAt(log, op),
  entryIn: (message: Message, op) => (message.kind === 'Prepare' && message.op === op ? message.entry : undefined),
});
