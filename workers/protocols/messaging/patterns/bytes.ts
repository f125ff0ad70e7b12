import type { MessageBytes } from '../../../core/model/bytes.ts';
import { hexOf } from '../../../wire/kinds/hex.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import { codecNameOf, encodeRecord, recordOf } from './encoding.ts';
import type { Config, Message, State } from './state.ts';

/** Datagrams: a sensor's encoded readings, or else a short readable text padded with zeros to the configured size. */
export const patternsBytes: MessageBytes<Message, State, Config> = {
  below: { udp: 49_151 },
  format: 'data',
  filled: true,
  contentOf: ({ kind }, config) => (kind === 'Message' ? codecNameOf(config) : null),
  fields(message, { bytes, config }) {
    const { encoding } = config;
    if (message.kind === 'Message' && encoding !== 'none') {
      return { data: { hex: hexOf(encodeRecord(encoding, recordOf(config, message.origin, message.number))) } };
    }
    const words =
      message.kind === 'Graft'
        ? [message.kind, message.origin]
        : [message.kind, message.origin, message.number, message.topic];
    return { data: { hex: hexOf(encodeUtf8(words.join(' ')).subarray(0, bytes)) } };
  },
};
