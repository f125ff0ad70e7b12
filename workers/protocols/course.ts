import type { CourseLesson } from '../core/model/presentation/lesson.ts';
import { whoseCredit } from './balancing/lessons/whose-credit.ts';
import { whoseRequest } from './balancing/lessons/whose-request.ts';
import { crashedWorker } from './brokers/lessons/crashed-worker.ts';
import { keysAndPartitions } from './brokers/lessons/keys-and-partitions.ts';
import { noBroker } from './brokers/lessons/no-broker.ts';
import { allOrNothing } from './commit/lessons/all-or-nothing.ts';
import { whatSurvives } from './consensus/lessons/what-survives.ts';
import { whoLeads } from './consensus/lessons/who-leads.ts';
import { whoIsListed } from './coordination/lessons/who-is-listed.ts';
import { whoseLock } from './coordination/lessons/whose-lock.ts';
import { didItArrive } from './messaging/lessons/did-it-arrive.ts';
import { encodeAndDecode } from './messaging/lessons/encode-and-decode.ts';
import { howLong } from './messaging/lessons/how-long.ts';
import { howMuchArrives } from './messaging/lessons/how-much-arrives.ts';
import { inLayers } from './messaging/lessons/in-layers.ts';
import { lostSegment } from './messaging/lessons/lost-segment.ts';
import { slowSubscriber } from './messaging/lessons/slow-subscriber.ts';
import { waitOrSend } from './messaging/lessons/wait-or-send.ts';
import { whoGetsIt } from './messaging/lessons/who-gets-it.ts';
import { whoWaits } from './messaging/lessons/who-waits.ts';
import { oneValue } from './paxos/lessons/one-value.ts';
import { twoMajorities } from './paxos/lessons/two-majorities.ts';
import { shortestPaths } from './routing/lessons/shortest-paths.ts';
import { whichWay } from './routing/lessons/which-way.ts';

/** The built-in lessons in order: the core subjects, from one message to coordination, and then all others. */
export const course: readonly CourseLesson[] = [
  encodeAndDecode,
  howLong,
  howMuchArrives,
  whoGetsIt,
  whoWaits,
  shortestPaths,
  whichWay,
  whoseRequest,
  whoseCredit,
  twoMajorities,
  whatSurvives,
  inLayers,
  crashedWorker,
  keysAndPartitions,
  noBroker,
  whoseLock,
  whoIsListed,
  waitOrSend,
  slowSubscriber,
  lostSegment,
  whoLeads,
  oneValue,
  allOrNothing,
  didItArrive,
];
