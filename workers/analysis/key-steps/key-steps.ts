/** Finds the key steps of a run, or of two runs side by side. */
import type { KeyStep, KeySteps } from '../../core/contract/key-steps.ts';
import { STORY_WEIGHT } from '../../core/model/presentation/appearance.ts';
import type { Steps, Tape } from '../../core/tape/tape.ts';
import { kernelBefore } from '../answer/branches.ts';
import { BEGINNING, deadlineAfter, runUntil } from '../runs/run.ts';

const EVENTS_MAX = 15_000;

function* stepsOf(tape: Tape, run: KeyStep['run'], count: number): Steps<KeyStep[]> {
  const { scenario, interventions, registry } = tape.setup;
  const action = interventions.findLast(({ id }) => !scenario.interventions.some((own) => own.id === id));
  const from = action?.at.time ?? scenario.opening.time;
  const kernel = yield* kernelBefore(tape, { ...BEGINNING, time: from });
  const end = kernel.world.event + EVENTS_MAX;
  const kinds = new Map(registry.flatMap(({ view }) => Object.entries(view.notes)));
  const firsts = new Map<string, KeyStep & { weight: number }>();
  yield* runUntil(kernel, deadlineAfter(from, scenario), ({ event, time, node, effects }) => {
    const sent = effects.filter((effect) => effect.kind === 'send');
    for (const { key, args } of effects.filter((effect) => effect.kind === 'note')) {
      const weight = kinds.get(key)?.weight ?? 0;
      if (weight < STORY_WEIGHT || firsts.has(key)) continue;
      firsts.set(key, {
        weight,
        run,
        first: { event, time },
        last: { event, time },
        nodes: node === null ? [] : [node],
        links: sent.flatMap(({ link }) => link ?? []),
        packets: sent.map(({ packet }) => packet),
        sentence: { key: `${key}.sentence`, args: { node, ...args } },
        reason: { key: `${key}.why`, args: { node, ...args } },
      });
      break;
    }
    return event > end;
  });
  return [...firsts.values()].sort((a, b) => b.weight - a.weight).slice(0, count);
}

export function* findKeySteps(a: Tape, b?: Tape): Steps<KeySteps> {
  const steps = b ? [...(yield* stepsOf(a, 'A', 3)), ...(yield* stepsOf(b, 'B', 3))] : yield* stepsOf(a, null, 6);
  const end = steps.sort((x, y) => x.last.time - y.last.time || x.last.event - y.last.event).at(-1);
  return { steps, answerAt: end ? { ...end.last, run: end.run } : null };
}
