/** A small cluster: three brokers, whose controller is elected at once, and programs around them, all over TCP. */
import type { JsonObject } from '../../../../core/util/json.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { Intervention } from '../../../../core/model/intervention.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { at, notes, run, type Run } from '../../../../dev/testing/run.ts';
import { kafkaScenario } from '../../scenarios/kafka/build.ts';

export function clusterOf(config: JsonObject = {}, more: Partial<Scenario> = {}): Scenario {
  const nothing = { title: '', watch: '', try: '' };
  return {
    ...kafkaScenario({
      id: 'broker-test',
      text: { en: nothing, zh: nothing },
      producers: ['shop'],
      consumers: ['c1', 'c2'],
      config,
      parameters: [],
    }),
    ...more,
  };
}

export const usual = {
  publishRate: 10,
  handling: [5 * MILLISECOND],
  'group.initial.rebalance.delay.ms': 100,
  'auto.commit.interval.ms': 1000,
};

/** The cluster with settings that only some nodes have. */
export function clusterWith(config: JsonObject, own: { readonly [node: string]: JsonObject }): Scenario {
  const scenario = clusterOf({ ...usual, ...config });
  const processes = scenario.processes.flatMap((spec) =>
    spec.protocol === 'kafka'
      ? scenario.topology.nodes.map(({ id }) => ({ ...spec, nodes: [id], config: { ...spec.config, ...own[id] } }))
      : [spec],
  );
  return { ...scenario, processes };
}

export function play(
  seconds: number,
  config: JsonObject = {},
  actions: readonly (readonly [seconds: number, action: Intervention])[] = [],
  own: { readonly [node: string]: JsonObject } = {},
): Run {
  const interventions = actions.map(([time, action], order) => at(Math.round(time * SECOND), action, order));
  return run(clusterWith(config, own), seconds * SECOND, interventions);
}

export function numbersHandled(done: Run, node?: string): number[] {
  return notes(done, 'broker.handle')
    .filter((note) => node === undefined || note.node === node)
    .map(({ args }) => Number(args['number']));
}

export function upTo(last: number): number[] {
  return Array.from({ length: last }, (_item, index) => index + 1);
}
