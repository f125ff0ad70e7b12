/**
 * A sensor's reading in Protocol Buffers: its fields have numbers instead of names, so a receiver has to know this
 * beforehand.
 */
import { protobufOf } from './protobuf.ts';

export const reading = protobufOf([
  [1, 'sensor', 'string'],
  [2, 'number', 'uint32'],
  [3, 'temperatures', 'float', 'repeated'],
]);
