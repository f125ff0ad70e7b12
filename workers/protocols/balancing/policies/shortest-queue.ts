import { leastOf, explainEach, type Policy } from './policy.ts';

/** Join the shortest queue, by the length that each server last reported; ties are broken at random. */
export const shortestQueue: Policy<null> = {
  id: 'shortest-queue',
  source: 'Haight: "Two Queues in Parallel", 1958',
  initial: () => null,
  pick(state, candidates, _asked, draw) {
    const { queue } = leastOf(candidates, (candidate) => candidate.queue);
    const equals = candidates.filter((candidate) => candidate.queue === queue);
    const chosen = equals[equals.length === 1 ? 0 : draw(equals.length)]!;
    return {
      server: chosen.index,
      state,
      why: () => ({ steps: [...explainEach(candidates, (candidate) => String(candidate.queue)), `min = ${queue}`] }),
    };
  },
};
