/**
 * A pin holds a built-in scenario's definition and the outcome of its run, so that no change to either goes unnoticed.
 */
import { createHash } from 'node:crypto';
import { nativeDigest } from '../../cli/commands/shared/execution.ts';
import { behavioursOf } from '../../core/kernel/protocols.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { WorkReport } from '../../core/model/headline.ts';
import { compareAddresses } from '../../core/model/intervention.ts';
import { firstViolations, type ViolationPlace } from '../../core/model/invariant.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';

/** What a run to the horizon gives. */
export type Outcome = {
  readonly behaviours: { readonly [protocol: string]: number };
  readonly events: number;
  readonly digest: string;
  readonly violations: readonly ViolationPlace[];
  readonly losses: number;
  readonly metrics: { readonly [name: string]: number | null };
};

export type Pin = Outcome & {
  /** The hash of each earlier definition, by revision: a test restores each from its patches. */
  readonly earlier: { readonly [revision: string]: string };
  readonly definition: Scenario;
};

/** @throws Error where the run stops itself */
export function runToHorizon(
  scenario: Scenario,
  registry: Registry,
): { outcome: Outcome; isSettled: boolean; report: WorkReport } {
  const interventions = scenario.interventions.toSorted((a, b) => compareAddresses(a.at, b.at));
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions });
  const digest = nativeDigest();
  for (let event = kernel.step(scenario.horizon); event; event = kernel.step(scenario.horizon)) digest.add(event);
  const { world, folds, halt } = kernel;
  if (halt) throw new Error(`${scenario.id} stops itself: ${halt.key} ${JSON.stringify(halt.args)}`);
  const outcome = {
    behaviours: behavioursOf(scenario, registry),
    events: world.event,
    digest: digest.value(),
    violations: firstViolations(world.violations),
    losses: world.losses.length,
    metrics: folds.metricValues(world),
  };
  return { outcome, isSettled: kernel.settled, report: folds.report(world, scenario.horizon)! };
}

/** Below the top level the order of keys counts: requests and interventions stand on the tape as they are written. */
export function hashOf(definition: { readonly [key: string]: Json }): string {
  const entries = Object.entries(definition).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return createHash('sha256').update(JSON.stringify(entries)).digest('hex');
}

const WORDING: readonly string[] = ['title', 'watch', 'try', 'suggestion'];

function withoutWording({ text: _text, suggestion: _suggestion, source, ...others }: Scenario): JsonObject {
  if (!source) return others;
  return { ...others, source: Object.entries(source.document).filter(([key]) => !WORDING.includes(key)) };
}

/** New wording is no new revision: a link then opens with today's words, and runs as it did. */
export function needsRevision(scenario: Scenario, pinned: Scenario): boolean {
  return hashOf(withoutWording(scenario)) !== hashOf(withoutWording(pinned));
}

/** How a scenario differs from its pin, and what to do about it. */
export type Change = {
  /** `behaviour` needs an edit by hand; `npm run pin` records the others. */
  readonly kind: 'new' | 'behaviour' | 'definition' | 'outcome';
  readonly advice: string;
};

/**
 * @param outcome of the pinned definition on today's protocols, which tells a change of a protocol from a change of the
 *   scenario
 * @returns null where the scenario and its run are as pinned
 */
export function changeOf(scenario: Scenario, pin: Pin | undefined, outcome: Outcome): Change | null {
  const { id } = scenario;
  if (!pin) return { kind: 'new', advice: `${id} is new: run \`npm run pin\`.` };
  const { earlier: _earlier, definition, ...pinned } = pin;
  if (outcome.digest !== pinned.digest && JSON.stringify(outcome.behaviours) === JSON.stringify(pinned.behaviours)) {
    const protocols = Object.keys(pinned.behaviours).join(', ');
    const advice = `${id} has other events with the same definition. If that is intended, raise \`behaviour\` of the protocol that changed (${protocols}), then run \`npm run pin\`.`;
    return { kind: 'behaviour', advice };
  }
  if (needsRevision(scenario, definition)) {
    return {
      kind: 'definition',
      advice: `The definition of ${id} has changed, so its revision has to go up: run \`npm run pin\`.`,
    };
  }
  const differences = differencesOf(flattened(pinned), flattened(outcome));
  if (differences.length === 0) return null;
  const advice = `${id} gives other results (${differences.join('; ')}). No further \`behaviour\` or revision has to go up: if they are right, run \`npm run pin\`.`;
  return { kind: 'outcome', advice };
}

type Values = { readonly [name: string]: Json };

const flattened = ({ metrics, ...others }: Outcome): Values => ({ ...metrics, ...others });

function differencesOf(before: Values, now: Values): string[] {
  return Object.keys({ ...before, ...now })
    .map((name) => [name, JSON.stringify(before[name]), JSON.stringify(now[name])])
    .filter(([, was, is]) => was !== is)
    .map(([name, was, is]) => `${name} was ${was}, is ${is}`);
}
