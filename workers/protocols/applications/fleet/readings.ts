import type { Message } from './state.ts';

/** Bytes of a reading: a device's number, its time and a value. */
const READING = 20;

/** A batch on the wire. The readings' values are never used, so they are zeros. */
export function withReadings(message: Message): Message & { readonly data?: number } {
  return message.kind === 'Batch' ? { ...message, data: READING * message.readings } : message;
}
