/** Rejects conditions with names that the run does not have: they would hold never, or always. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Fact, LessonStep } from '../../core/model/presentation/lesson.ts';
import { namesOf } from '../../io/scenarios/scenario.ts';
import { fileError } from '../../io/text/file-error.ts';
import { shown } from '../../io/text/input-error.ts';
import { readFigures } from '../figures.ts';

/** The names in a fact that the run does not know. */
function unknownIn(fact: Fact, kernel: Kernel): string[] {
  const { setup, world, folds } = kernel;
  const { nodes, links } = namesOf(setup.scenario, setup.interventions, setup.registry);
  const presenters = world.processes.map(({ entry }) => entry.presenter);
  const metrics = readFigures(kernel);
  const checked: readonly (readonly [name: string | undefined, isKnown: (name: string) => boolean])[] = [
    ['node' in fact ? fact.node : undefined, (name) => nodes.has(name)],
    ['link' in fact ? fact.link : undefined, (name) => links.has(name)],
    ['role' in fact ? fact.role : undefined, (name) => presenters.some(({ roles = {} }) => Object.hasOwn(roles, name))],
    ['note' in fact ? fact.note : undefined, (name) => presenters.some(({ notes }) => Object.hasOwn(notes, name))],
    [fact.kind === 'metric' ? fact.name : undefined, (name) => Object.hasOwn(metrics, name)],
    [
      'invariant' in fact ? fact.invariant : undefined,
      (name) => folds.checks.invariants.some((each) => each.name === name),
    ],
  ];
  return checked.flatMap(([name, isKnown]) => (name === undefined || isKnown(name) ? [] : [name]));
}

/** @throws InputError for a goal that is empty, and for an unknown name in a goal or a choice */
export function checkNames({ question, task }: LessonStep, kernel: Kernel, path: string): void {
  if (task?.goal.length === 0) throw fileError('lesson.no-goal');
  const facts = [...(task?.goal ?? []), ...(question?.choices.flatMap((choice) => choice.facts ?? []) ?? [])];
  checkFacts(facts, kernel, path);
}

/** @throws InputError for an unknown name */
export function checkFacts(facts: readonly Fact[], kernel: Kernel, path: string): void {
  const [unknown] = facts.flatMap((fact) => unknownIn(fact, kernel));
  if (unknown !== undefined) throw fileError('scenario.reference', { path, found: shown(unknown) });
}
