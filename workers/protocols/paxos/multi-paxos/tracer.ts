import { placeAt } from '../log.ts';
import { logTracer } from '../../shared/tracers/log.ts';
import { multiPaxosElection } from './charts.ts';
import type { Disk, Message } from './state.ts';

export const multiPaxosTracer = logTracer({
  protocol: 'multi-paxos',
  words: multiPaxosElection,
  refuses: ['multi-paxos.propose-refused'],
  entryAt: ({ log }: Disk, slot) => placeAt(log, slot)?.command,
  entryIn: (message: Message, slot) =>
    message.kind === 'Accept' && message.slot === slot ? message.command : undefined,
});
