import { expect, test } from 'vitest';
import type { NodeProgram } from '../node.ts';
import { lineOf, messageIn } from './message.ts';
import { Transcripts, type Position } from './transcript.ts';

/** A node that answers with the sum of its inputs' times and of `noise`. */
function summing(noise = (): number => 0, limit?: number) {
  const calls = { steps: 0 };
  const program: NodeProgram = {
    create() {
      let sum = 0;
      return {
        step({ now }) {
          calls.steps++;
          sum += now + noise();
          return { lines: [JSON.stringify({ src: 'n0', dest: 'c0', body: { sum } })], log: [], timer: null };
        },
        variables: () => ({ sum }),
        dispose() {},
      };
    },
  };
  const transcripts = new Transcripts(program, true, limit);
  const stepsFrom = (start: Position, times: readonly number[]) => {
    let position = start;
    return times.map((now) => {
      const done = transcripts.step('n0', position, { now, message: null, id: 0 });
      ({ position } = done);
      return { position, sum: done.output.messages[0]?.body['sum'], failure: done.output.failure };
    });
  };
  return { calls, transcripts, stepsFrom };
}

test('the same inputs again, from the start or from the middle, run none of the node’s code', () => {
  const { calls, transcripts, stepsFrom } = summing();
  const first = stepsFrom(transcripts.begin('n0', 1), [1, 2, 3]);
  expect(stepsFrom(transcripts.begin('n0', 1), [1, 2, 3])).toEqual(first);
  expect(stepsFrom(first[0]!.position, [2, 3])).toEqual(first.slice(1));
  expect(calls.steps).toBe(3);
});

test('a branch rebuilds the node from its own inputs, and both futures go on', () => {
  const { transcripts, stepsFrom } = summing();
  const first = stepsFrom(transcripts.begin('n0', 1), [1, 2, 3]);
  expect(stepsFrom(first[1]!.position, [10, 20]).map(({ sum }) => sum)).toEqual([13, 33]);
  expect(stepsFrom(first[2]!.position, [4])[0]?.sum).toBe(10);
});

test('a node that answers differently when it is rebuilt is found out', () => {
  let noise = 0;
  const { transcripts, stepsFrom } = summing(() => noise++);
  const first = stepsFrom(transcripts.begin('n0', 1), [1, 2]);
  expect(stepsFrom(first[0]!.position, [5])[0]?.failure?.kind).toBe('not-deterministic');
});

test('variables are those of the position, forward and back', () => {
  const { transcripts, stepsFrom } = summing();
  const steps = stepsFrom(transcripts.begin('n0', 1), [1, 2, 3]);
  expect([1, 2, 0].map((at) => transcripts.variables(steps[at]!.position)['sum'])).toEqual([3, 6, 1]);
});

test('past its budget a run is halted, also after a restart; its steps stay, and the next run has room', () => {
  const { transcripts, stepsFrom } = summing(undefined, 1500);
  const first = stepsFrom(transcripts.begin('n0', 1), [1, 2, 3]);
  expect(() => stepsFrom(first[2]!.position, [4, 5])).toThrow('code.transcript');
  expect(() => stepsFrom(transcripts.begin('n0', 2, true), [6])).toThrow('code.transcript');
  expect(stepsFrom(first[0]!.position, [2, 3])).toEqual(first.slice(1));
  expect(stepsFrom(transcripts.begin('n0', 1), [7, 8])[1]?.sum).toBe(15);
});

test('long integers pass through a message digit by digit, and digits in a text stay text', () => {
  const body = '{"a":[-9007199254740993,1.5,7],"b":"\\" 12345678901234567890"}';
  const message = messageIn(`{"src":"n0","dest":"n1","body":${body}}`);
  expect(typeof message === 'object' && lineOf(message, 4)).toBe(`{"id":4,"src":"n0","dest":"n1","body":${body}}`);
});
