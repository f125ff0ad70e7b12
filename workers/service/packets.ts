/** What the service loads when packets are first listed, inspected or saved. */
export { captureOf } from '../io/packets/capture.ts';
export { TrafficReader } from '../io/packets/reader.ts';
