/** An algorithm's invariants and metrics, which are functions of all nodes' states. */
import type { NoteArgs } from '../../../core/model/event.ts';
import { ofState, type Invariant, type Metric, type WorldView } from '../../../core/model/invariant.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { lookUp } from '../../../core/util/names.ts';
import { valueOf, type Program } from './program.ts';
import type { Group } from './runner.ts';
import { CodeStopped } from '../../../core/model/fault.ts';

const REASON_MAX = 300;

/** Reads one result of a group. The group is evaluated again only when a state or the configuration has changed. */
function readerOf(program: Program, group: Group): (worldView: WorldView, name: string) => Json | Error {
  let last: { readonly inputs: readonly unknown[]; readonly results: JsonObject | Error } | null = null;
  return (worldView, name) => {
    const running = worldView.nodes.map((node) => [node, worldView.state(node, program.name)] as const);
    const up = running.flatMap(([node, state]) => (state === undefined ? [] : [[node, state] as const]));
    const config = up[0] && worldView.config(up[0][0], program.name);
    const inputs = [config, ...up.flat()];
    if (last?.inputs.length !== inputs.length || inputs.some((input, at) => input !== last!.inputs[at])) {
      last = { inputs, results: isObject(config) ? evaluated(program, group, Object.fromEntries(up), config) : {} };
    }
    return last.results instanceof Error ? last.results : (lookUp(last.results, name) ?? null);
  };
}

function evaluated(program: Program, group: Group, states: JsonObject, config: JsonObject): JsonObject | Error {
  try {
    return valueOf(program, program.runner.evaluate(group, states, config), group);
  } catch (error) {
    if (error instanceof Error && !(error instanceof CodeStopped)) return error;
    throw error;
  }
}

/** A check that throws is broken too, with the error as the reason. Null is the result where no node is up. */
function violationOf(result: Json | Error): NoteArgs | null {
  if (result instanceof Error) return { reason: result.message };
  if (typeof result === 'string') return { reason: result.slice(0, REASON_MAX) };
  return result === false || result === 0 ? { reason: '' } : null;
}

/** At time 0 the nodes start one after the other, and an invariant speaks of all of them. */
function haveStarted({ name }: Program, worldView: WorldView): boolean {
  return worldView.nodes.every(
    (node) =>
      !worldView.isUp(node) || worldView.config(node, name) === undefined || worldView.state(node, name) !== undefined,
  );
}

export function invariantsOf(program: Program): readonly Invariant[] {
  const [always, atRest] = [readerOf(program, 'invariants'), readerOf(program, 'eventually')];
  const source = program.name;
  return [
    ...program.invariants.map((name) =>
      ofState({
        name,
        source,
        on: ['own.step', 'intervention'],
        wrong: (worldView) => (haveStarted(program, worldView) ? violationOf(always(worldView, name)) : null),
      }),
    ),
    ...program.eventually.map((name): Invariant => ({
      name,
      source,
      sense: 'eventually',
      on: [],
      initial: null,
      step: (value) => value,
      settled: (worldView) => violationOf(atRest(worldView, name)),
    })),
  ];
}

const messagesSent: Metric<number> = {
  name: 'algorithmMessages',
  on: ['own.step'],
  initial: 0,
  step: (count, { effects }) => count + effects.filter(({ kind }) => kind === 'send').length,
  read: (count) => count,
};

export function metricsOf(program: Program): readonly Metric[] {
  const read = readerOf(program, 'metrics');
  const own = program.metrics.map((name): Metric => ({
    name,
    on: [],
    initial: null,
    step: (value) => value,
    read(_value, worldView) {
      const result = read(worldView, name);
      return typeof result === 'number' && Number.isFinite(result) ? result : null;
    },
  }));
  return [...own, messagesSent];
}
