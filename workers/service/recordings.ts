/** What the service loads with the first recording or link that is read or written. */
export { fromLastSource, loadRecording } from '../io/recordings/recording.ts';
export { readLink, writeLink } from '../io/recordings/share.ts';
export { recordRun, recordScenario } from './record-run.ts';
