import type { MessageBytes } from '../../../core/model/bytes.ts';

/** Numbered datagrams to a port where everything is thrown away (RFC 863). They are as long as a setting says. */
export const discardBytes: MessageBytes<{ readonly number: number }> = {
  below: { udp: 9 },
  format: 'data',
  filled: true,
  fields: ({ number }, { bytes }) => ({ data: String(number).slice(0, bytes) }),
};
