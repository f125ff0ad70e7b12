/** Sizes on the link (bytes). */
import { FRAME_CHECK, UDP_HEADERS } from '../../shared/packets/header-sizes.ts';
import type { Message } from './state.ts';

/** The header bytes of the layers below each message. */
export const HEADERS = UDP_HEADERS - FRAME_CHECK;

/** The smallest Ethernet frame (IEEE 802.3, 3.2.8), which is the size of an answer. */
export const SMALLEST = 64;

/** Without the headers. */
export function sizeWithin(message: Message): number {
  return (message.kind === 'Message' ? message.bytes : SMALLEST) - HEADERS;
}
