import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { NodeFailure, NodeProgram } from '../../../../protocols/maelstrom/node.ts';

export type Driven = {
  readonly lines: readonly string[];
  /** When each of the lines was printed (whole ms). */
  readonly times: readonly number[];
  readonly log: readonly string[];
  readonly failure: NodeFailure | undefined;
};

/** Starts a node, gives it the lines at once, and lets its timers expire for ten seconds. */
export function drive(program: NodeProgram, lines: readonly string[] = [], seed = 1): Driven {
  const node = program.create(seed);
  const outputs = [{ now: 0, ...node.step({ now: 0 }) }];
  const waiting = [...lines];
  for (let last = outputs[0]!; !last.failure; last = outputs.at(-1)!) {
    const line = waiting.shift();
    const input = line === undefined ? { now: last.timer ?? Infinity } : { now: 0, line };
    if (input.now > 10 * SECOND) break;
    outputs.push({ now: input.now, ...node.step(input) });
  }
  node.dispose();
  return {
    lines: outputs.flatMap((output) => output.lines),
    times: outputs.flatMap((output) => output.lines.map(() => Math.floor(output.now / MILLISECOND))),
    log: outputs.flatMap((output) => output.log),
    failure: outputs.at(-1)!.failure,
  };
}
