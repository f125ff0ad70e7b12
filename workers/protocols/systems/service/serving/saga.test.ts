import { expect, test } from 'vitest';
import { readShort } from '../../../../io/scenarios/short/yaml.ts';
import { registry } from '../../../registry.ts';
import { runOf } from '../../testing/system.ts';

const PAY = '{ call: pay, undo: refund }';
const BOOK = '{ call: book, undo: cancel }';

type More = { users?: string; orders?: string; events?: string };

// One order at 100 ms. `slow` takes 300 ms, `bad` always fails, and the others take 10 ms.
function run(steps: string, { users = '', orders = '', events = '' }: More = {}) {
  const file = `parts:
  users: { is: clients, trace: 0.1s, calls: orders, ${users} }
  orders: { is: service, distribution: constant, steps: [${steps}], ${orders} }
  slow: { is: service, distribution: constant, work: 300ms }
  bad: { is: service, distribution: constant, errors: 100% }
${['pay', 'refund', 'book', 'cancel'].map((name) => `  ${name}: { is: service, distribution: constant }`).join('\n')}
events: [${events}]`;
  const { metrics, notes } = runOf(readShort(file, registry).scenario, ['service.answer', 'service.fail']);
  const carriedOut = notes('service.answer').map(({ node }) => node);
  return { metrics, carriedOut: carriedOut.join(' '), failed: notes('service.fail').length };
}

test('a saga that succeeds undoes nothing', () => {
  expect(run(`${PAY}, ${BOOK}`)).toMatchObject({ carriedOut: 'pay book orders', metrics: { stepsNotUndone: 0 } });
});

test.each<[string, string, string, number, More?]>([
  ['the last step is undone first', `${PAY}, ${BOOK}, bad`, 'pay book cancel refund', 0],
  ['its own work fails', `${PAY}, { work: 1ms, errors: 100% }`, 'pay refund', 0],
  ['the step that fails is not undone', `${PAY}, { call: bad, undo: cancel }`, 'pay refund', 0],
  ['a step that is refused is not undone', `${PAY}, ${BOOK}`, 'pay refund', 0, { events: '{ at: 0s, crash: book }' }],
  ['a step that is not made is not undone', '{ call: pay, share: 0%, undo: refund }, bad', '', 0],
  ['a step that times out is undone', '{ call: slow, timeout: 50ms, undo: cancel }', 'cancel slow', 0],
  ['a parallel step is awaited first', '{ parallel: [{ call: slow, undo: cancel }, bad] }', 'slow cancel', 0],
  ['a fallback is undone', '{ call: bad, otherwise: pay, undo: refund }, bad', 'pay refund', 0],
  ['a fallback has its own undo', `{ call: bad, undo: cancel, otherwise: ${PAY} }, bad`, 'pay refund', 0],
  ['an asynchronous step is undone', '{ call: pay, async: true, undo: refund }, bad', 'pay refund', 0],
  ['an undo that fails stops no other', `${PAY}, { call: book, undo: bad }, bad`, 'pay book refund', 1],
  ['an undo has a fallback', '{ call: pay, undo: { call: bad, otherwise: refund } }, bad', 'pay refund', 0],
  ['a late undo is still carried out', '{ call: pay, undo: { call: slow, timeout: 50ms } }, bad', 'pay slow', 0],
  [
    'no deadline binds an undo',
    `${PAY}, slow`,
    'pay refund slow',
    0,
    { users: 'timeout: 100ms', orders: 'deadlines: true' },
  ],
  [
    'a crash undoes nothing',
    `${PAY}, ${BOOK}, slow`,
    'pay book slow',
    2,
    { events: '{ at: 200ms, crash: orders, for: 10ms }' },
  ],
])('a saga that fails: %s', (_name, steps, carriedOut, stepsNotUndone, more) => {
  expect(run(steps, more)).toMatchObject({ carriedOut, failed: 1, metrics: { stepsNotUndone } });
});

test('a request that is retried after its undo makes no write twice', () => {
  expect(run(`${PAY}, bad`, { users: 'writes: 100%, retries: 1' })).toMatchObject({
    carriedOut: 'pay refund pay refund',
    metrics: { stepsUndone: 2, writesRepeated: 0 },
  });
});

test.each(['optional: true', 'async: true', 'undo: cancel'])('an undo with %s is refused', (option) => {
  expect(() => run(`{ call: pay, undo: { call: refund, ${option} } }`)).toThrow(/undo/);
});
