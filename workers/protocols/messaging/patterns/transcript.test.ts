// Two golden transcripts: what is noted when a publisher waits, and when an answer overtakes its question.
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { causalOrder } from '../scenarios/causal-order.ts';
import { slowSubscriber } from '../scenarios/slow-subscriber.ts';
import { runTo } from './testing/network.ts';

function transcript(scenario: Scenario, until: number): readonly string[] {
  return runTo(scenario, until).events.flatMap(({ time, effects }) =>
    effects.flatMap((effect) => {
      if (effect.kind !== 'note') return [];
      const { node, origin, message, missing } = effect.args;
      return [
        [
          time / MILLISECOND,
          node,
          effect.key.slice('patterns.'.length),
          origin === undefined ? message : `${String(origin)} ${String(message)}`,
          missing === undefined ? '' : `missing ${String(missing)}`,
        ]
          .join(' ')
          .trimEnd(),
      ];
    }),
  );
}

test('a synchronous publisher and three subscribers', () =>
  expect(transcript(slowSubscriber, 101 * MILLISECOND)).toMatchInlineSnapshot(`
  [
    "0 shop send 1",
    "6 orders pass shop 1",
    "12 stock handle shop 1",
    "12 mail handle shop 1",
    "12 print handle shop 1",
    "20 shop blocked",
    "22 stock handled shop 1",
    "22 mail handled shop 1",
    "40 shop blocked",
    "60 shop blocked",
    "80 shop blocked",
    "90 print handled shop 1",
    "100 shop blocked",
    "100.1024 shop answered 1",
    "100.1024 shop send 2",
  ]
`));

test('causal order holds an answer back', () => {
  const [spec] = causalOrder.processes;
  const ordered = { ...causalOrder, processes: [{ ...spec!, config: { ...spec!.config, order: 'causal' } }] };
  expect(transcript(ordered, 70 * MILLISECOND)).toMatchInlineSnapshot(`
    [
      "0 Ann send 1",
      "10.0016 Ben handle Ann 1",
      "15.0016 Ben handled Ann 1",
      "15.0016 Ben reply Ann 1",
      "25.0032 Ann handle Ben 1",
      "25.0032 Cid hold Ben 1 missing 1",
      "30.0032 Ann handled Ben 1",
      "60.0016 Cid handle Ann 1",
      "60.0016 Cid wait Ben 1",
      "65.0016 Cid handled Ann 1",
      "65.0016 Cid next Ben 1",
    ]
  `);
});
