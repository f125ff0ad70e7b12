import type { MessageBytes } from '../../../core/model/bytes.ts';
import { pseudoCiphertextOf } from '../tls/pseudo-ciphertext.ts';
import type { Packet } from './state.ts';

/** Nearly everything in QUIC is encrypted, so its datagrams are shown as bytes that nobody can read. */
export const quicBytes: MessageBytes<Packet> = {
  below: { udp: 9 },
  format: 'data',
  filled: true,
  fields: (_packet, { packet, bytes }) => ({ data: pseudoCiphertextOf(packet)(bytes) }),
};
