/**
 * Thousands of devices behind gateways, which send their readings to a log in batches.
 *
 * Reading order: `state.ts`, `gateway.ts`, `log.ts`.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import { fleetService } from '../../../wire/codecs/services/application-services.ts';
import { grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { raise, report, sendAgain, sendBatch, startGateway, stored } from './gateway.ts';
import { startLog, store } from './log.ts';
import { withReadings } from './readings.ts';
import type { Config, LogState, Message, State, Timer } from './state.ts';

const lengthOf = grpcLengths(fleetService);

/** Devices behind gateways, and the log that gets their readings. */
export const fleet: Protocol<Config, State, Message, Timer, never> = {
  name: 'fleet',
  behaviour: 2,
  header: TCP_HEADERS,
  settling: ({ requestTimeout }) => 2 * requestTimeout,
  size: (message) => lengthOf(withReadings(message)),
  start: (self, { log }, disk) =>
    self.id === log
      ? startLog(disk as LogState | undefined)
      : startGateway(self, disk as { readonly number: number } | undefined),
  receive(self, state, from, message) {
    if (state.role === 'log') return message.kind === 'Batch' ? store(self, state, from, message) : state;
    return message.kind === 'Stored' ? stored(self, state, message.number) : state;
  },
  expire(self, state, timer) {
    if (state.role === 'log') return state;
    switch (timer) {
      case 'report':
        return report(self, state);
      case 'linger':
        return sendBatch(self, state);
      case 'again':
        return sendAgain(self, state);
      case 'alarm':
        return raise(self, state);
    }
  },
};
