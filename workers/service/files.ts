/** What the service loads with the first file that is opened or saved. */
export { simulated } from '../io/simulate/simulate.ts';
export { summarizeCapture } from '../io/captures/read.ts';
export { loadFile, savedFile } from '../io/file.ts';
export { scenarioOf } from '../io/scenarios/graph-scenario.ts';
export { summaryOf } from '../io/scenarios/graph-summary.ts';
export { decodeText } from '../io/text/decode.ts';
