import type { MessageBytes } from '../../../core/model/bytes.ts';
import { hexOf } from '../../../wire/kinds/hex.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import { formats, readingOf } from './encoding.ts';
import type { Config, Message, State } from './state.ts';

/** Datagrams: a sensor's encoded readings, or else a short readable text padded with zeros to the configured size. */
export const patternsBytes: MessageBytes<Message, State, Config> = {
  below: { udp: 49_151 },
  format: 'data',
  filled: true,
  contentOf: ({ kind }, { encoding }) => (kind === 'Message' && encoding !== 'none' ? formats[encoding] : null),
  fields(message, { bytes, config: { encoding, readings } }) {
    if (message.kind === 'Message' && encoding !== 'none') {
      return { data: { hex: hexOf(readingOf(encoding, message.origin, message.number, readings)) } };
    }
    const words =
      message.kind === 'Graft'
        ? [message.kind, message.origin]
        : [message.kind, message.origin, message.number, message.topic];
    return { data: { hex: hexOf(encodeUtf8(words.join(' ')).subarray(0, bytes)) } };
  },
};
