/** Offers a run's main requests, and follows one unit of its work. */
import { findAnswerStart } from '../../analysis/answer/branches.ts';
import { canFollow, follow } from '../../analysis/follow/follow.ts';
import { findRequestAccount } from '../../analysis/follow/units.ts';
import { loadStepsRequest } from '../../analysis/key-steps/request.ts';
import { deadlineAfter } from '../../analysis/runs/run.ts';
import type { FollowQuery, OfferedRequest } from '../../core/contract/follow.ts';
import type { Tracers } from '../../core/model/presentation/tracer.ts';
import type { Tape } from '../../core/tape/tape.ts';
import { isObject } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import type { Progress, RunId, Simulator } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import { untracked } from '../tasks.ts';
import { untouched } from './answers.ts';
import type { Service } from './service.ts';

function listRequests(tape: Tape, tracers: Tracers): OfferedRequest[] {
  const { folds, world, worldView, setup } = tape.head;
  const process = folds.accounts(world)[findRequestAccount(tape)]?.account.entry?.protocol.name ?? '';
  const earlier = tape.setup.interventions.filter((each) => each.do.kind === 'request');
  const number = setup.scenario.workload.length + earlier.length + 1;
  return worldView.nodes.flatMap((node) => {
    const config = worldView.config(node, process);
    const requests = isObject(config)
      ? lookUp(tracers, process)?.requests?.(node, config, number, worldView.nodes)
      : [];
    return (requests ?? []).map(({ request, ...shown }): OfferedRequest => ({
      ...shown,
      action: { kind: 'request', node, process, request },
    }));
  });
}

/** The most events, by an estimate, that `followToEnd` adds to the run. */
const FURTHER_EVENTS_MAX = 100_000;

/** Follows a unit, and if it still waits, again with the time of the protocols' timeouts added. */
function* followToEnd(...args: Parameters<typeof follow>): ReturnType<typeof follow> {
  const [tape, query, wording, until, earlier] = args;
  const followed = yield* follow(...args);
  if (followed?.outcome !== 'waiting' || 'example' in query) return followed;
  const events = yield* tape.locate(until);
  const further = Math.min(tape.head.settling, Math.floor((until * FURTHER_EVENTS_MAX) / (events + 1)));
  const later = yield* follow(tape, query, wording, until + further, earlier);
  return later && later.outcome !== 'waiting' ? later : followed;
}

/** A query cancels only those of the same purpose: the choice of a unit must not cancel the story that is shown. */
function purposeOf(query: FollowQuery): string {
  if ('sent' in query || 'unit' in query) return 'story';
  return 'isForView' in query ? 'view' : 'choice';
}

export function followingMethods({ jobs, runs, catalog, tasks }: Service): Pick<Simulator, 'requests' | 'follow'> {
  /** Undefined if the run has been closed meanwhile. */
  async function load(id: RunId, branch: number) {
    const tape = runs.tape(id, branch);
    const wording = tape && (await loadStepsRequest(tape.setup.scenario, [tape], catalog)).wording;
    return wording && runs.tape(id, branch) && { tape, wording };
  }

  return {
    async requests(id, branch) {
      const loaded = await load(id, branch);
      if (!loaded) return { canFollow: false, requests: [] };
      const { tape, wording } = loaded;
      const { tracers = {} } = wording;
      const losses = Object.values(tracers).flatMap((tracer) => Object.keys(tracer.losses ?? {}));
      return { canFollow: canFollow(tape, wording), losses, requests: listRequests(tape, tracers) };
    },

    async follow(id, number, query) {
      const job = `${id}/follow/${purposeOf(query)}`;
      const isLatest = jobs.reserve(job);
      const track = purposeOf(query) === 'choice' ? tasks.stoppable('follow') : untracked;
      const loaded = await load(id, number);
      if (!loaded || !isLatest()) return null;
      const { tape, wording } = loaded;
      const { run, branch } = runs.find(id, number);
      const original = untouched(run, branch).tape.setup;
      // A request that the scenario suggests has its author's answer.
      if ('sent' in query && findAnswerStart(original.scenario, original, tape.setup)) return null;
      const { scenario, interventions } = tape.setup;
      const from = Math.max(interventions.at(-1)?.at.time ?? 0, 'unit' in query ? query.unit.since : 0);
      const earlier = branch.info.edit?.kind === 'add' ? run.before(branch)?.info.interventions : undefined;
      let progress: Progress = { event: Math.max(0, tape.events - 1), fraction: 0 };
      const story = followToEnd(
        tape,
        query,
        wording,
        deadlineAfter(from, scenario),
        earlier,
        (now) => (progress = now),
      );
      return jobs.newest(
        job,
        Urgency.keySteps,
        track(story, () => progress),
      );
    },
  };
}
