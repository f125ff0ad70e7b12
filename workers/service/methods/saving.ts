/** Writes runs as files, links and digests, and compares a reopened run with its recording. */
import type { Simulator } from '../contract.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { Urgency } from '../jobs.ts';
import { progressInEvents, progressUntil } from '../tasks.ts';
import { resultOf, type Service } from './service.ts';

const loadFiles = () => import('../files.ts');
const loadRecordings = () => import('../recordings.ts');
const loadPackets = () => import('../packets.ts');

type Method = 'save' | 'capture' | 'digest' | 'findings' | 'export' | 'share';

export function savingMethods(service: Service): Pick<Simulator, Method> {
  const { jobs, tasks, runs } = service;

  return {
    async save(document) {
      return resultOf(async () => (await loadFiles()).saved(document, service.catalog));
    },

    async capture(run, branch, form) {
      const { setup, events } = runs.find(run, branch).branch.tape;
      const track = tasks.stoppable('export');
      const { captureOf } = await loadPackets();
      if (!runs.tape(run, branch)) return null;
      let written = 0;
      const steps = captureOf(setup, events, form, (count) => (written = count));
      const work = track(steps, () => progressInEvents(written, events));
      return jobs.named(`${run}/`, Urgency.answer, work);
    },

    async digest(run, branch, events) {
      const { tape, wanted } = runs.find(run, branch).branch;
      // With `events`, the page is verifying a recording's digest: use a low priority, so that the run can play
      // meanwhile.
      if (events !== undefined) return jobs.named(`${run}/`, Urgency.ahead, tape.digest(events));
      const track = tasks.stoppable('digest');
      function* digestAll(): Pausable<string | null> {
        const last = yield* track(tape.locate(wanted), () => progressUntil(tape, wanted));
        if (last === null) return null;
        return yield* track(tape.digest(last + 1), () => progressInEvents(tape.digested, last + 1));
      }
      return jobs.named(`${run}/`, Urgency.answer, digestAll());
    },

    async findings(id, isSameTape) {
      const { run } = runs.find(id, 0);
      const { runFindings, scenarioFindings } = await loadRecordings();
      if (!runs.tape(id, 0)) return [];
      const violations = await jobs.newest(`${id}/findings`, Urgency.background, runFindings(run, isSameTape));
      return [...(violations ?? []), ...(await scenarioFindings(run.scenario, service.catalog))];
    },

    async export(run, branch, playhead, extras = {}) {
      const { undone, scenarioOf, onlyBranches, ...others } = extras;
      const found = runs.find(run, scenarioOf ?? branch);
      const track = tasks.stoppable('digest');
      const { recordRun, recordScenario, fromLastSource } = await loadRecordings();
      if (scenarioOf !== undefined) return { ...recordScenario(found.branch), ...others };
      const work = recordRun(found.run, found.branch, playhead, track, undone, onlyBranches);
      const recording = await jobs.finish(Urgency.answer, work);
      return fromLastSource({ ...recording, ...others }, found.branch.tape.setup.registry);
    },

    async share(run, branch, playhead, extras) {
      const recording = await this.export(run, branch, playhead, extras);
      return (await loadRecordings()).writeLink(recording, service.catalog);
    },
  };
}
