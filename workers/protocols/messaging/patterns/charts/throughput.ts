/** The messages one by one, with the counts from which throughput and reliability follow. */
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { Outcome, ThroughputDiagram } from '../../../../core/model/presentation/diagram.ts';
import { tableGet, tableValues } from '../../../../core/util/table.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { notesOf } from '../../../shared/folds/notes.ts';
import { labelOf, messageKey, type MessageId } from '../../../shared/streams/message-id.ts';
import { isForgetful } from '../headline.ts';
import { patterns } from '../protocol.ts';
import { awaitingRetry, onTheWay, originalOf, tallied, type Tally } from '../tally.ts';
import { commonConfig, measuredTime } from './sums.ts';

type Sent = MessageId & { readonly receivers: number; readonly attempts: number };
type Value = {
  readonly tally: Tally;
  readonly newest: readonly Sent[];
  readonly repeated: number;
  readonly overflowed: number;
};

const KEPT = 200;

/** The keys of the messages that some node will send again unless they are acknowledged. */
function listRepeated(worldView: WorldView): ReadonlySet<string> {
  const nodes = worldView.nodes.filter((node) => !isForgetful(worldView, node));
  const states = nodes.flatMap((node) => stateOf(patterns, worldView, node) ?? []);
  return new Set(
    states.flatMap(({ underway }) => tableValues(underway).map(({ data }) => messageKey(originalOf(data)))),
  );
}

function listMessages({ tally, newest }: Value, worldView: WorldView): ThroughputDiagram['messages'] {
  const repeated = listRepeated(worldView);
  const all = newest.flatMap(({ receivers, attempts, ...id }) => {
    const open = tableGet(tally.open, messageKey(id));
    const rest: Outcome = open?.packets || repeated.has(messageKey(id)) ? 'pending' : 'lost';
    const outcomeAt = (at: number): Outcome => (at < (open?.got.length ?? receivers) ? 'delivered' : rest);
    return Array.from({ length: receivers }, (_, at) => ({ number: id.number, outcome: outcomeAt(at), attempts }));
  });
  return all.slice(-KEPT);
}

export const patternsThroughput: ChartFold<Value> = {
  part: 'diagrams',
  on: tallied.on,
  initial: { tally: tallied.initial, newest: [], repeated: 0, overflowed: 0 },
  step(before, event) {
    let { newest, repeated } = before;
    for (const { node, topic, number, receivers } of notesOf(event, ['patterns.send', 'patterns.reply'])) {
      newest = [...newest.slice(1 - KEPT), { origin: node, topic, number, receivers, attempts: 1 }];
    }
    for (const { origin, message, attempt } of notesOf(event, 'patterns.again')) {
      const isMeant = (sent: Sent) => sent.origin === origin && labelOf(sent) === message;
      newest = newest.map((sent) => (isMeant(sent) ? { ...sent, attempts: Number(attempt) } : sent));
      repeated++;
    }
    const { input } = event;
    const isOverflow =
      input.kind === 'drop' && input.reason === 'queue' && tableGet(before.tally.packets, input.packet);
    return {
      tally: tallied.step(before.tally, event),
      newest,
      repeated,
      overflowed: before.overflowed + (isOverflow ? 1 : 0),
    };
  },
  read(value, now, worldView) {
    const config = commonConfig(worldView);
    const [sender, receiver] = [config?.senders[0], config?.receivers[0]];
    if (!config || sender === undefined || receiver === undefined) return {};
    const { tally, repeated, overflowed } = value;
    const hasRetries = config.delivery !== 'at-most-once';
    const pending = onTheWay(tally) + (hasRetries ? awaitingRetry(tally, worldView) : 0);
    const diagram: ThroughputDiagram = {
      kind: 'throughput',
      title: hasRetries
        ? { key: 'patterns.title.retries', args: { retries: config.retries } }
        : { key: 'patterns.title.once' },
      nodes: [
        { node: sender, role: 'patterns.role.sender' },
        { node: receiver, role: 'patterns.role.receiver' },
      ],
      messages: listMessages(value, worldView),
      delivered: tally.delivered,
      pending,
      lost: tally.wanted - tally.delivered - pending,
      repeated,
      attempts: hasRetries ? config.retries + 1 : 1,
      overflowed,
      bytes: tally.bytes,
      time: measuredTime(tally, now, worldView),
    };
    return { diagrams: [diagram] };
  },
};
