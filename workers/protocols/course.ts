import type { CourseLesson } from '../core/model/presentation/lesson.ts';
import { whoseRequest } from './balancing/lessons/whose-request.ts';
import { crashedWorker } from './brokers/lessons/crashed-worker.ts';
import { keysAndPartitions } from './brokers/lessons/keys-and-partitions.ts';
import { allOrNothing } from './commit/lessons/all-or-nothing.ts';
import { whatSurvives } from './consensus/lessons/what-survives.ts';
import { whoLeads } from './consensus/lessons/who-leads.ts';
import { whoseLock } from './coordination/lessons/whose-lock.ts';
import { didItArrive } from './messaging/lessons/did-it-arrive.ts';
import { lostSegment } from './messaging/lessons/lost-segment.ts';
import { slowSubscriber } from './messaging/lessons/slow-subscriber.ts';
import { waitOrSend } from './messaging/lessons/wait-or-send.ts';
import { oneValue } from './paxos/lessons/one-value.ts';
import { shortestPaths } from './routing/lessons/shortest-paths.ts';
import { whichWay } from './routing/lessons/which-way.ts';

/** The built-in lessons in order, beginning with the topics of the gallery's learning path. */
export const course: readonly CourseLesson[] = [
  shortestPaths,
  whichWay,
  whoseRequest,
  waitOrSend,
  slowSubscriber,
  whoLeads,
  oneValue,
  keysAndPartitions,
  allOrNothing,
  lostSegment,
  crashedWorker,
  whoseLock,
  didItArrive,
  whatSurvives,
];
