import type { StepRecorderOf } from '../../../core/model/presentation/steps.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { tableValues } from '../../../core/util/table.ts';
import { isEventOf, stateOf } from '../../shared/folds/access.ts';
import { NONE, stepWords, timeText } from '../../shared/step-words.ts';
import { windowOf } from './congestion/congestion.ts';
import { tcp } from './protocol.ts';
import type { Congestion } from './state.ts';

/** `congestion` is the state after the round's last segment. */
type Round = { readonly from: Nanoseconds; readonly segments: number; readonly congestion: Congestion };

const columns = [stepWords.round, stepWords.time, 'cwnd', 'ssthresh', { en: 'segments sent', zh: '发出的报文段数' }];

function cellsOf({ from, segments, congestion }: Round, at: number): string[] {
  return [at + 1, timeText(from), windowOf(congestion), congestion.threshold ?? NONE, segments].map(String);
}

/** Records the window of the node `from` by round. A round begins with the first data sent an RTT after the last. */
export const tcpSteps: StepRecorderOf = ({ processes }) => {
  const sender = processes.find(({ protocol }) => protocol === tcp.name)?.config['from'];
  if (!sender) return null;
  const rounds: Round[] = [];
  return {
    take(event, worldView) {
      if (!isEventOf(tcp, event) || event.node !== sender || event.input.kind === 'hop') return;
      const segments = event.effects.filter((effect) => effect.kind === 'send' && effect.message.length > 0).length;
      const [connection] = segments > 0 ? tableValues(stateOf(tcp, worldView, event.node)!.connections) : [];
      if (!connection) return;
      const { congestion, timing } = connection;
      const last = rounds.at(-1);
      if (last && event.time - last.from < timing.least) {
        rounds[rounds.length - 1] = { from: last.from, segments: last.segments + segments, congestion };
      } else rounds.push({ from: event.time, segments, congestion });
    },
    tables: () => [{ title: stepWords.window, columns, rows: rounds.map(cellsOf) }],
  };
};
