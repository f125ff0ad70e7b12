/**
 * The simulator as a service, for the page's worker and for Node alike. Its methods are in `methods/`. They import the
 * code for files, packets and analyses on first use: it is two thirds of the worker's code, and the first frame needs
 * none of it. Note that a run may be closed while a method awaits such an import.
 */
import { CONTRACT_VERSION, type Simulator } from './contract.ts';
import { Follower } from './tape-follower.ts';
import { Jobs } from './jobs.ts';
import { KEYFRAME_BUDGET } from '../core/tape/keyframes.ts';
import { Runs } from './runs.ts';
import { Tasks } from './tasks.ts';
import type { Catalog } from '../protocols/catalog.ts';
import { analysisMethods } from './methods/analysis.ts';
import { editingMethods } from './methods/editing.ts';
import { lessonMethods } from './methods/lesson.ts';
import { openingMethods } from './methods/opening.ts';
import { playingMethods } from './methods/playing.ts';
import { savingMethods } from './methods/saving.ts';
import { searchMethods } from './methods/search.ts';
import type { Service } from './methods/service.ts';

/**
 * @param catalog the protocols that scenarios may name, and the scenarios that can be opened by id
 * @param keyframeBudget the memory (bytes) for the state snapshots of all open runs, unless an `open` request sets its
 * own
 */
export function createSimulator(catalog: Catalog, keyframeBudget = KEYFRAME_BUDGET): Simulator {
  const jobs = new Jobs();
  const tasks = new Tasks();
  const runs = new Runs(jobs, keyframeBudget);
  const operationsFollower = new Follower(async (setup) => new (await import('./analyses.ts')).OperationsReader(setup));
  const trafficFollower = new Follower(async (setup) => new (await import('./packets.ts')).TrafficReader(setup));
  const service: Service = { catalog, jobs, tasks, runs, operationsFollower, trafficFollower };
  const loadFollowing = async () => (await import('./methods/following.ts')).followingMethods(service);
  return {
    ...openingMethods(service),
    ...editingMethods(service),
    ...playingMethods(service),
    ...analysisMethods(service),
    ...savingMethods(service),
    ...searchMethods(service),
    ...lessonMethods(service),

    async answer(run, branch, compared) {
      const isLatest = jobs.reserve(`${run}/answer`);
      return (await import('./methods/answers.ts')).answerBranch(service, { run, branch }, compared, isLatest);
    },

    async partsAlone(run, branch, answer) {
      const isLatest = jobs.reserve(`${run}/alone`);
      return (await import('./methods/answers.ts')).answerPartsAlone(service, { run, branch }, answer, isLatest);
    },

    async keySteps(run, branch, beside, isReopened = false) {
      const isLatest = jobs.reserve(`${run}/key-steps`);
      const { listKeySteps } = await import('./methods/key-steps.ts');
      return listKeySteps(service, { run, branch }, beside, isReopened, isLatest);
    },

    requests: async (...args) => (await loadFollowing()).requests(...args),
    follow: async (...args) => (await loadFollowing()).follow(...args),

    async hello(_version, mayRun) {
      if (mayRun) service.catalog = { ...service.catalog, mayRun: (code) => mayRun(code) };
      return { version: CONTRACT_VERSION };
    },

    async progress(task) {
      return tasks.progress(task);
    },

    async stop(task) {
      tasks.stop(task);
      jobs.advanceAll();
    },

    async close(run) {
      jobs.callOff(`${run}/`);
      const tapes = runs.close(run);
      operationsFollower.leave(tapes);
      trafficFollower.leave(tapes);
    },
  };
}
