import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

const messages = { kind: 'messages' } as const;
const partitions = { kind: 'chart', id: 'offsets' } as const;

export const stageViews: FamilyViews = {
  defaults: { kafka: messages, rabbitmq: messages, mqtt: messages, zeromq: messages },
  named: {
    'broker-work-queue': { kind: 'queues' },
    'broker-poison': { ...messages, mark: 4 },
    'broker-expiry': { ...messages, mark: 6 },
    'broker-rabbitmq-rpc': { ...messages, id: 'caller', mark: 3 },
    'broker-zeromq-pipeline': { ...messages, id: 'source' },
    'broker-slow-joiner': { ...messages, mark: 1 },
    'broker-last-will': { kind: 'sequence', mark: 'offline' },
    'broker-retained': { kind: 'sequence' },
    'broker-lag': partitions,
    'broker-unclean-election': { kind: 'chart', id: 'log-end' },
    'broker-rebalance': { kind: 'chart', id: 'assigned', mark: 'c1' },
    'broker-static-membership': { kind: 'chart', id: 'assigned', mark: 'c2' },
    'broker-consumer-protocol': { kind: 'chart', id: 'assigned', mark: 'c3' },
    'broker-partitions': { kind: 'queues', mark: 'ada' },
    'broker-controllers': partitions,
    'broker-kafka-rolling-restart': partitions,
    'broker-replay': partitions,
  },
};
