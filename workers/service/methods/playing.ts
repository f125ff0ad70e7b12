/** The worker's methods for playback: they read a run's events, node states and metrics at the playhead. */
import { sampleRun, withCount } from '../../analysis/expectations/sample.ts';
import { judgeRun } from '../../analysis/figures.ts';
import type { Simulator } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import { LARGE_PARTS } from '../../core/model/presentation/chart.ts';
import { recordChunk } from '../../core/tape/event-chunk.ts';
import { measureLive } from '../../core/tape/live-report.ts';
import { findNode, processNamed } from '../../core/kernel/world.ts';
import { splitChunk, withoutLists } from '../chunk-parts.ts';
import { progressInEvents, progressUntil } from '../tasks.ts';
import type { Service } from './service.ts';

export function playingMethods(service: Service) {
  const { jobs, tasks, runs } = service;

  return {
    async chunk(request, slot, port) {
      const { run, branch } = runs.find(request.run, request.branch);
      for (const other of run.branches) if (other !== branch) other.computed?.rest();
      const { tape } = branch;
      const isFar = slot === 'current' && request.first > tape.events;
      const steps = recordChunk(tape, request);
      const work = isFar ? tasks.reported('run', steps, () => progressInEvents(tape.events, request.first)) : steps;
      const urgency = slot === 'current' || slot === 'beginning' ? Urgency.picture : Urgency.ahead;
      const recorded = jobs.newest(`${request.run}/chunk/${slot}`, urgency, work);
      if (isFar) runs.computeAhead(run, request.branch);
      const chunk = await recorded;
      if (!chunk || !port) return chunk;
      for (const part of splitChunk(chunk)) port.postMessage(part);
      port.postMessage(null);
      return withoutLists(chunk);
    },

    async locate(run, branch, time) {
      const found = runs.find(run, branch);
      const { tape } = found.branch;
      const isFar = tape.nextTime !== null && tape.nextTime <= time;
      const work = isFar
        ? tasks.reported('run', tape.locate(time), () => progressUntil(tape, time))
        : tape.locate(time);
      const located = jobs.newest(`${run}/locate`, Urgency.picture, work);
      if (isFar) runs.computeAhead(found.run, branch);
      return (await located) ?? tape.events - 1;
    },

    async interrupt(run) {
      jobs.callOff(`${run}/locate`);
      jobs.callOff(`${run}/chunk/current`);
    },

    async index(run, branch) {
      const found = runs.find(run, branch);
      // The page asks as soon as it turns to a branch.
      runs.show(found.run, found.branch);
      return found.branch.tape.index(branch, runs.isAhead(found.branch));
    },

    async inspect(run, branch, event, node, process) {
      const tape = runs.tape(run, branch);
      if (!tape) return null;
      const kernel = await jobs.run(Urgency.answer, tape.kernelAt(event + 1)).done;
      if (!kernel) return null;
      const { world } = kernel;
      const host = world.nodes[findNode(world, node)];
      const record = host && world.processes[processNamed(world, host, process) ?? -1];
      tape.leave(world);
      return record?.state === undefined
        ? null
        : { event, state: record.state, panels: record.entry.presenter.panels(record.state) };
    },

    async measure(run, branch, event, where = 'playhead', parts = LARGE_PARTS, playhead) {
      // The page may still poll a run that is being closed.
      const tape = runs.tape(run, branch);
      if (!tape) return null;
      const job = `${run}/measure/${where}`;
      const kernel = await jobs.newest(job, Urgency.answer, tape.kernelAt(event + 1));
      if (!kernel) return null;
      const { world, folds } = kernel;
      tape.leave(world);
      // The playhead moves on after a run's last event. Only a reading without a playhead looks ahead to the horizon.
      const hasEnded = kernel.nextTime === null && !kernel.halt;
      const time = hasEnded ? Math.max(world.time, playhead ?? 0) : kernel.readingTime(playhead);
      const readAt = Math.min(kernel.readingTime(playhead), playhead === undefined ? Infinity : time);
      // Steps and answers go before the look ahead. The page measures again if an earlier outage turns up.
      const shouldStopEarly = (): boolean => jobs.has(Urgency.keySteps, Urgency.comparison);
      const measuring = measureLive(tape, kernel, Math.max(readAt, time), shouldStopEarly, parts);
      const live = await jobs.newest(`${job}/report`, Urgency.answer, measuring);
      if (!live) return null;
      const judged = judgeRun(kernel, readAt);
      const sampled = sampleRun(kernel, readAt, judged);
      return {
        branch,
        event,
        time,
        ...live,
        drops: world.drops,
        expectations: judged.map((each) => withCount(each, sampled)),
        windows: folds.countsByWindow(world, readAt),
        warnings: live.system?.warning ? [live.system.warning, ...live.warnings] : live.warnings,
      };
    },
  } satisfies Partial<Simulator>;
}
