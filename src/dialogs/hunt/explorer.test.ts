// Exploring from the page: the real simulator, and a clock that is played.
import { expect, test } from 'vitest';
import type { ExploreRequest } from '../../../workers/service/contract.ts';
import { catalog } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { explore, type ExploreState } from './explorer.ts';

const nothing: ExploreRequest['allowance'] = { losses: 0, duplicates: 0, crashes: 0 };

async function explored(
  request: ExploreRequest,
  most: number,
  tickMilliseconds = 100,
): Promise<readonly ExploreState[]> {
  const states: ExploreState[] = [];
  let time = 0;
  await explore({
    simulator: createSimulator(catalog),
    request,
    most,
    now: () => (time += tickMilliseconds),
    report: (state) => states.push(state),
  });
  return states;
}

test('all 288 states of two-phase commit (Gray and Lamport) are found, and every check holds', async () => {
  const states = await explored({ scenario: 'commit-count', allowance: { ...nothing, duplicates: 'any' } }, 10_000);
  expect(states.at(-1)).toMatchObject({
    phase: 'over',
    explored: {
      states: 288,
      always: ['commit.atomic', 'commit.all-voted'],
      first: { 'commit.commit': 7 },
      complete: true,
      violations: [],
    },
    found: null,
    problem: null,
  });
});

test('it ends where enough states are known, and says that there are more', async () => {
  const states = await explored({ scenario: 'paxos-count', allowance: nothing }, 1200);
  const last = states.at(-1)?.explored;
  expect(last?.complete).toBe(false);
  expect(last?.states).toBeGreaterThanOrEqual(1200);
  expect(states.length).toBeGreaterThan(2);
});

test('with a rule off, the shortest way to a violation is a run that ends there', async () => {
  const last = (
    await explored({ scenario: 'paxos-count', bugs: ['majority-floor-half'], allowance: nothing }, 100_000)
  ).at(-1);
  const [violation] = last?.explored?.violations ?? [];
  expect(last?.phase).toBe('over');
  expect(last?.found?.link).toMatch(/^#\/paxos-count\?r=/);
  const again = createSimulator(catalog);
  const opened = await again.openLink(last?.found?.link ?? '');
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  await again.locate(run, 0, last?.found?.time ?? 0);
  expect((await again.index(run, 0)).violations[0]?.invariant).toBe(violation?.invariant);
});

test('what is shown at a violation does not depend on the speed of the machine', async () => {
  const request = { scenario: 'paxos-count', bugs: ['accepted-forgotten'], allowance: nothing };
  const [slow, fast] = [await explored(request, 100_000, 1000), await explored(request, 100_000, 1)];
  expect(fast.at(-1)?.explored).toEqual(slow.at(-1)?.explored);
});
