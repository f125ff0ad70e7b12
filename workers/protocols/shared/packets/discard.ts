import type { MessageBytes } from '../../../core/model/bytes.ts';

/** Numbered datagrams to the discard port (RFC 863). A setting gives their length. */
export const discardBytes: MessageBytes<{ readonly number: number }> = {
  below: { udp: 9 },
  format: 'data',
  filled: true,
  fields: ({ number }, { bytes }) => ({ data: String(number).slice(0, bytes) }),
};
