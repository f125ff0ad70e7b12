/** Finds remedies for a loss by replaying the run with one change each, and reports only what those runs show. */
import type { Change, Trial } from '../../core/contract/types.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { interventionsAfterEdit, type Pausable, type Tape } from '../../core/tape/tape.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { Violation } from '../../core/model/invariant.ts';
import type { Json } from '../../core/util/json.ts';
import type { Parameter } from '../../core/model/scenario.ts';
import { SECOND } from '../../core/model/time.ts';
import { replayUntil } from '../../core/tape/replay.ts';
import { notesOf } from '../runs/facts.ts';
import { eventAt, kernelOf, forkKernel } from '../runs/run.ts';

/** A trial lasts until the scenario's end, or this long after the loss, so that a mere delay is no remedy. */
const LONGER = SECOND;
/** A numeric setting is tried divided and multiplied by this. */
const FACTOR = 4;

/** Identifies an operation in another run: by its process, its note, and the arguments that its start and end share. */
type Operation = { readonly node: string; readonly process: string; readonly key: string; readonly args: NoteArgs };

/**
 * @param cause the root cause of the loss; if it is an intervention, the run is replayed without it
 * @param registry with the protocols that other settings may need
 */
export function* trialsOf(
  tape: Tape,
  loss: Violation,
  cause: number | null,
  registry = tape.setup.registry,
): Pausable<readonly Trial[]> {
  const isTest = protocolsOf(tape.setup.scenario, tape.setup.registry).some((entry) => entry.isTest);
  const operation = isTest ? null : yield* operationOf(tape, loss);
  const trials: Trial[] = [];
  const attempt = (change: Change, kernel: Kernel) => tried(tape, change, kernel, loss, operation);
  const done = cause === null ? null : yield* eventAt(tape, cause);
  if (done?.input.kind === 'intervention') {
    const { id, do: action } = done.input.intervention;
    const kernel = yield* tape.kernelAt(done.event);
    const interventions = interventionsAfterEdit(tape.setup.interventions, { kind: 'remove', id }, id);
    const without = kernel && forkKernel(kernel, { ...tape.setup, interventions });
    if (without) trials.push(yield* attempt({ kind: 'without', id, do: action }, without));
  }
  for (const parameter of isTest ? [] : tape.setup.scenario.parameters) {
    // Changing the check's own threshold is no remedy.
    if (parameter.name in loss.args) continue;
    for (const value of otherValues(parameter)) {
      const kernel = kernelWith({ ...tape.setup, registry }, parameter.name, value);
      if (kernel) trials.push(yield* attempt({ kind: 'set', name: parameter.name, value }, kernel));
    }
  }
  return trials;
}

/** Alternative values to try for a parameter. */
function otherValues(parameter: Parameter): readonly Json[] {
  const { type, list, choices, counts, places, default: now, minimum = 0, maximum = Infinity } = parameter;
  if (list || counts || places) return [];
  if (choices) return choices.filter((value) => value !== now);
  if (type === 'boolean') return [now !== true];
  if (typeof now !== 'number' || now === 0) return [];
  return [Math.floor(now / FACTOR), now * FACTOR].filter(
    (value) => value >= minimum && value <= maximum && value !== now,
  );
}

/** Null if the value conflicts with the other settings. */
function kernelWith(setup: Setup, name: string, value: Json): Kernel | null {
  try {
    const scenario = applySettings(setup.scenario, { set: { [name]: value } }, setup.registry);
    return kernelOf({ ...setup, scenario }, setup.interventions, { seed: setup.seed });
  } catch {
    return null;
  }
}

/** A change helps if the loss is gone, and no new kind of loss appears. */
function* tried(
  tape: Tape,
  change: Change,
  kernel: Kernel,
  loss: Violation,
  operation: Operation | null,
): Pausable<Trial> {
  const { world } = kernel;
  const [losses, violations] = [world.losses.length, world.violations.length];
  const known = new Set(
    tape.head.world.losses.map(({ invariant }) => invariant).filter((invariant) => invariant !== loss.invariant),
  );
  const until = Math.max(tape.setup.scenario.horizon, loss.time + LONGER);
  let end: TapeEvent | null = null;
  yield* replayUntil(kernel, until, (event) => {
    if (!end && operation && isEnd(event, operation)) end = event;
  });
  const helps =
    !kernel.halt &&
    world.violations.length === violations &&
    world.losses.slice(losses).every(({ invariant }) => known.has(invariant));
  return { change, helps, end };
}

function isEnd(event: TapeEvent, { node, process, key, args }: Operation): boolean {
  return event.node === node && event.process === process && notesOf(event, { note: key, slots: args }).length > 0;
}

function isNamed(args: NoteArgs, by: NoteArgs): boolean {
  return Object.entries(by).every(([slot, value]) => args[slot] === value);
}

function* operationOf(tape: Tape, { event, args, missing }: Violation): Pausable<Operation | null> {
  const began = missing && (yield* eventAt(tape, missing.from));
  const ended = yield* eventAt(tape, event);
  if (!began || !ended || ended.node === null || ended.process === null) return null;
  const named = Object.fromEntries(
    Object.entries(args).filter(([slot, value]) =>
      began.effects.some((effect) => effect.kind === 'note' && effect.args[slot] === value),
    ),
  );
  const note = ended.effects.find((effect) => effect.kind === 'note' && isNamed(effect.args, named));
  return note?.kind === 'note' ? { node: ended.node, process: ended.process, key: note.key, args: named } : null;
}
