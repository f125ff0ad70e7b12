import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { requestLabel } from '../requests.ts';
import type { Message } from './messages.ts';
import { notes } from './notes.ts';

function isMember({ glyph, numbers }: ProcessView): boolean {
  return glyph === 'consumer' && numbers['left'] !== 1;
}

export const kafkaAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Kafka', zh: 'Kafka 分区日志' },
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers', offersWork: true },
    broker: { name: 'broker.node.broker', outline: 'frame', column: 1, abreast: 'where-low', setting: 'brokers' },
    controller: { name: 'kafka.node.controller', outline: 'tag', column: 0, setting: 'controllers' },
    consumer: { name: 'broker.node.consumer', outline: 'circle', column: 2, setting: 'consumers' },
  },
  members: () => ({
    kinds: { consumer: 'live', producer: 'live', broker: 'restart' },
    cluster: 'broker',
    lists: { brokers: {}, controllers: {}, producers: {}, consumers: { handling: null } },
  }),
  glyphs: {
    Produce: { shape: 'square', hue: 'blue' },
    ProduceResponse: { shape: 'square', hue: 'blue', hollow: true },
    Fetch: { shape: 'dot', hue: 'slate' },
    FetchResponse: { shape: 'square', hue: 'blue' },
  },
  models: 'Kafka 4.0',
  seenThrough: true,
  stepsAtNotes: true,
  requestText: requestLabel,
  opensAtCharts: true,
  times: ['handling'],
  detail: (message) =>
    batchesIn(message)
      .flatMap(({ entries }) => entries.flatMap(({ number }) => number ?? []))
      .join(', '),
  marks: (message) =>
    message.kind === 'ProduceResponse' && message.results.some(({ error }) => error !== 'NONE')
      ? { refused: true }
      : {},
  asks: [
    {
      id: 'send',
      fields: [{ name: 'key', kind: 'text' }],
      offered: ({ glyph }) => glyph === 'producer',
      request: ({ key = '' }) => ({ kind: 'send', key }),
    },
    {
      id: 'tombstone',
      fields: [{ name: 'key', kind: 'text' }],
      offered: ({ glyph }) => glyph === 'producer',
      request: ({ key = '' }) => ({ kind: 'delete', key }),
    },
    {
      id: 'seek',
      fields: [{ name: 'offset', kind: 'text' }],
      offered: isMember,
      request: ({ offset = '' }) => ({ kind: 'seek', offset: /^\d{1,15}$/.test(offset) ? Number(offset) : 0 }),
    },
    { id: 'leave', fields: [], offered: isMember, request: () => ({ kind: 'leave' }) },
  ],
  notes: { ...deliveryNotes, ...notes },
};

function batchesIn(message: Message) {
  if (message.kind === 'Produce') return message.batches.map(({ batch }) => batch);
  return message.kind === 'FetchResponse' ? message.partitions.flatMap(({ batches }) => batches) : [];
}
