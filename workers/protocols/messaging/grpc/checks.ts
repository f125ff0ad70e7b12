import type { MetricName } from '../../../core/model/presentation/texts.ts';
import type { Invariant, Metric, WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { lookUp } from '../../../core/util/names.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { emptyTable, tableForEach, tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { configOf, triedBy } from '../../shared/folds/access.ts';
import { notesIn, notesOf, eachNote } from '../../shared/folds/notes.ts';
import { grpc } from './protocol.ts';
import { DEFAULT_WINDOW } from './settings.ts';
import { countOf } from './state.ts';
import { checkNotes } from '../../shared/folds/checks.ts';

/** The remaining flow-control window of each node, in bytes. */
type Left = { readonly [node: string]: number };

const inWindow: Invariant<Left> = {
  name: 'grpc.window-respected',
  source: 'RFC 9113, section 6.9.1: a sender sends no more data than the window has left',
  on: ['grpc.got', 'grpc.update', 'grpc.call', 'grpc.begin'],
  initial: {},
  step(value, event, worldView, broken) {
    const node = event.node ?? '';
    const { window, client } = configOf(grpc, worldView, node)!;
    // A client may use the default window until it knows the server's (section 6.9.2).
    const allowed = node === client ? 0 : Math.min(0, window - DEFAULT_WINDOW);
    let left = lookUp(value, node) ?? window;
    for (const { key, args } of notesIn(event)) {
      if (key === 'grpc.call' || key === 'grpc.begin') left = window;
      if (key === 'grpc.got') left -= args.bytes;
      if (key === 'grpc.got' && left < allowed) broken({ node, number: args.number, over: -left });
      if (key === 'grpc.update') left += args.increment;
    }
    return { ...value, [node]: left };
  },
};

const isWhole = checkNotes('grpc.end', {
  name: 'grpc.status-last',
  source: 'grpc.io, "gRPC over HTTP2", Responses: the status comes in the trailers, after all messages',
  violation({ status, got }, { node }, worldView) {
    const of = countOf(configOf(grpc, worldView, node!)!, 'server');
    return status === 'OK' && got < of ? { node, got, of } : null;
  },
});

const stops: Invariant<readonly string[]> = {
  name: 'grpc.cancelled-is-over',
  source: 'RFC 9113, section 6.4: after RST_STREAM, its receiver sends no more frames on that stream',
  on: ['grpc.stop', 'grpc.send', 'grpc.begin', 'start'],
  initial: [],
  step(value, event, _worldView, broken) {
    let stopped = value;
    const node = event.node ?? '';
    if (event.input.kind === 'start') return stopped.filter((other) => other !== node);
    for (const { key, args } of notesIn(event)) {
      if (key === 'grpc.begin') stopped = stopped.filter((other) => other !== node);
      if (key === 'grpc.send' && stopped.includes(node)) broken({ node, number: args.number });
      if (key === 'grpc.stop') stopped = [...stopped, node];
    }
    return stopped;
  },
};

export const grpcInvariants: readonly Invariant[] = [
  inWindow,
  triedBy((event) => notesOf(event, 'grpc.end').some(({ status }) => status === 'OK'), isWhole),
  triedBy((event) => notesOf(event, 'grpc.stop').length > 0, stops),
];

/** Whether a node's messages are a stream. The other side may send only a single request or answer. */
export function sendsStream(worldView: WorldView, node: NodeId): boolean {
  const config = configOf(grpc, worldView, node);
  return config !== undefined && (config.streams === 'both' || config[config.streams] === node);
}

/**
 * Counts the messages of streams.
 * @param sender the slot of the note that names the message's sender
 */
function streamed(name: MetricName, key: 'grpc.send' | 'grpc.handled', sender: 'node' | 'peer'): Metric<Table<number>> {
  return {
    name,
    on: [key],
    initial: emptyTable(),
    step: eachNote(key, (counts, { [sender]: node }) => tableSet(counts, node, (tableGet(counts, node) ?? 0) + 1)),
    read(counts, worldView) {
      let sum = 0;
      tableForEach(counts, (count, node) => {
        if (sendsStream(worldView, node)) sum += count;
      });
      return sum;
    },
  };
}

export const grpcMetrics: readonly Metric[] = [
  streamed('streamedMessages', 'grpc.send', 'node'),
  streamed('handledMessages', 'grpc.handled', 'peer'),
];

export const grpcBugs: readonly BugSwitch[] = [
  {
    name: 'stream-window-ignored',
    rule: 'RFC 9113, section 6.9.1: a sender sends no more data than the window has left',
  },
  { name: 'status-before-messages', rule: 'grpc.io, "gRPC over HTTP2": the status comes after all messages' },
  { name: 'cancellation-ignored', rule: 'RFC 9113, section 6.4: nothing more is sent on a stream that was reset' },
];
