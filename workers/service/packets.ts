/** The worker's code for listing, inspecting and saving packets, which is loaded on first use. */
export { captureOf } from '../io/packets/capture.ts';
export { TrafficReader } from '../io/packets/reader.ts';
