/**
 * The pictures of the gallery: a scenario's own run, a moment after the one at which it opens; of a recent run, where
 * it was left.
 */
import { useEffect, useState } from 'react';
import type { Answer, BranchId, Opening, RunInfo, Simulator } from '../../../workers/service/contract.ts';
import { BRANCHES_MAX, HORIZONS_MAX } from '../../../workers/core/model/recording-limits.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import type { RecentRun } from '../../run/persistence/types.ts';

/**
 * What a person has watched of a scenario when its picture is taken (s); steps, where every event takes the same time.
 */
const WATCHED = 0.7;
const STEPS = 40;
/** One picture needs hardly any of the tape behind it (bytes). */
const KEYFRAME_BUDGET = 8_000_000;
/** So many recent runs are in view at first: their pictures go before those of the scenarios. */
const IN_VIEW = 5;
/** So many recent runs have a picture. */
export const PICTURED_MAX = 30;
/** To get to a later event takes too long for a picture. */
const EVENTS_MAX = 100_000;

/** So many pictures are kept for the next visit, besides those that are in view. */
const KEPT = 40;

type Poster = { readonly name: string; readonly take: (simulator: Simulator) => Promise<Opening | null> };

const taken = new Map<string, Opening | null>();

/** The picture after an event of a run that is opened for it alone. */
async function pictureOf(
  simulator: Simulator,
  opened: Answer<RunInfo>,
  where: (run: RunInfo) => Promise<{ readonly branch: BranchId; readonly event: number }>,
): Promise<Opening | null> {
  if (!opened.ok) return null;
  const { run } = opened.value;
  const { branch, event } = await where(opened.value);
  const chunk = await simulator.chunk({ run, branch, first: event + 1, length: 1, watch: null }, 'ahead');
  await simulator.close(run);
  return chunk && chunk.opening;
}

function posterOfScenario({ id, opening, horizon }: Scenario): Poster {
  const isEven = opening.speed === 'even';
  const time = opening.time + (opening.speed === 'even' ? 0 : Math.round(WATCHED * opening.speed * SECOND));
  return {
    name: id,
    async take(simulator) {
      const opened = await simulator.open({ scenario: id, keyframeBudget: KEYFRAME_BUDGET });
      const picture = await pictureOf(simulator, opened, async ({ run }) => ({
        branch: 0,
        event: (await simulator.locate(run, 0, Math.min(horizon, time))) + (isEven ? STEPS : 0),
      }));
      return picture && { ...picture, time: isEven ? picture.time : Math.max(picture.time, time) };
    },
  };
}

/** What the picture of a recent run is called: it becomes another one when something more was done. */
export function posterName({ id, at }: Pick<RecentRun, 'id' | 'at'>): string {
  return `${id} ${at}`;
}

function posterOfRun(run: RecentRun): Poster {
  const { recording } = run;
  const { branch, branches, playhead, scenario } = recording;
  const isLate = branches.some(({ edit }) => edit.kind === 'add' && edit.at.time > HORIZONS_MAX * scenario.horizon);
  const isSlow = run.scenarioKeys !== undefined || playhead > EVENTS_MAX || branches.length > BRANCHES_MAX || isLate;
  return {
    name: posterName(run),
    take: async (simulator) =>
      isSlow
        ? null
        : pictureOf(simulator, await simulator.openRecording(recording), async () => ({ branch, event: playhead })),
  };
}

/** Forgets the oldest pictures that nobody wants just now. */
function forgetOldest(wanted: ReadonlySet<string>): void {
  const others = [...taken.keys()].filter((name) => !wanted.has(name));
  for (const name of others.slice(0, Math.max(0, others.length - KEPT))) taken.delete(name);
}

/**
 * The pictures taken so far, by scenario and by run; they come one after the other, and are kept for the next visit.
 */
export function usePosters(
  simulator: Simulator,
  scenarios: readonly Scenario[],
  runs: readonly RecentRun[],
): ReadonlyMap<string, Opening | null> {
  const [posters, setPosters] = useState<ReadonlyMap<string, Opening | null>>(() => new Map(taken));
  useEffect(() => {
    let left = false;
    const all = [
      ...runs.slice(0, IN_VIEW).map(posterOfRun),
      ...scenarios.map(posterOfScenario),
      ...runs.slice(IN_VIEW, PICTURED_MAX).map(posterOfRun),
    ];
    forgetOldest(new Set(all.map(({ name }) => name)));
    const takeAll = async (): Promise<void> => {
      for (const { name, take } of all) {
        if (left) return;
        if (taken.has(name)) continue;
        taken.set(name, await take(simulator));
        if (!left) setPosters(new Map(taken));
      }
    };
    // A worker that dies takes no more pictures; the networks stay as they are drawn.
    takeAll().catch(() => undefined);
    return () => {
      left = true;
    };
  }, [simulator, scenarios, runs]);
  return posters;
}
