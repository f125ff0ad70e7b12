import type { Policy } from './policy.ts';

/** The first server of the list that has room: with a limit of requests per server, the last ones stay idle. */
export const first: Policy<null> = {
  id: 'first',
  source: 'HAProxy `balance first`',
  initial: () => null,
  pick(state, candidates) {
    const { index } = candidates[0]!;
    return { server: index, state, why: { steps: [`i = ${index}`] } };
  },
};
