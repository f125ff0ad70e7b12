/** How important each kind of event is as a key step. No weight depends on what the action has changed. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { hasOngoingWork } from '../../core/model/headline.ts';
import { STORY_WEIGHT } from '../../core/model/presentation/appearance.ts';
import { hasLeadersAbove } from '../../core/model/presentation/layers.ts';
import { FEW_UNITS } from '../runs/effect/effect.ts';
import type { Worded } from './wording.ts';

/** On the scale of the notes' weights. */
const WEIGHTS = { action: 130, check: 130, supervise: 115, lost: 110 } as const;
export const CONDITION_WEIGHTS = { start: 100, end: 90 } as const;
const LEADER_WEIGHT = 105;
/** In ongoing traffic, notes up to this weight come with every request. */
const ROUTINE_WEIGHT = 60;
/** A protocol gives short sentences to the notes that carry its ideas. */
const IDEA_BONUS = 25;
const LOWER_LAYER_PENALTY = 35;

/** The stage does not draw what has an internal name, such as `__consumer_offsets`. */
const isInternal = (name: unknown): boolean => typeof name === 'string' && name.startsWith('__');

/** The weights of a run's notes. Its subject is its scenario's family, and the family of its top layer. */
function listNoteWeights(
  { setup: { scenario, registry }, folds, world }: Kernel,
  skipsRoutine: boolean,
): ReadonlyMap<string, number> {
  const entries = scenario.processes.flatMap((spec) =>
    registry.filter(({ protocol }) => protocol.name === spec.protocol),
  );
  const subjects = [scenario.family, entries.at(-1)?.family];
  // The leader of a log below a broker would be taken for the leader of a partition.
  const appearanceOf = (name: string) => entries.find(({ protocol }) => protocol.name === name)?.presenter;
  const shown = entries.filter(({ protocol }) => !hasLeadersAbove(scenario, protocol.name, appearanceOf));
  const hasTraffic = hasOngoingWork(folds.subject) && folds.outcomes(world).offered >= FEW_UNITS;
  const weights = new Map<string, number>();
  for (const { family, presenter, protocol } of shown) {
    for (const [key, { weight, leads }] of Object.entries(presenter.notes)) {
      // An answer says who leads in any layer.
      const isBelow = !subjects.includes(family) && !leads;
      // Without TCP, the kernel's own connections carry the messages.
      const isTransport = (isBelow && protocol.isOperatingSystem) || key.startsWith('connection.');
      const isRoutine = skipsRoutine && hasTraffic && weight <= ROUTINE_WEIGHT;
      if (!isTransport && !isRoutine) {
        weights.set(key, Math.max(leads ? LEADER_WEIGHT : 0, weight - (isBelow ? LOWER_LAYER_PENALTY : 0)));
      }
    }
  }
  return weights;
}

/**
 * @param skipsRoutine after an action; a run by itself is best shown by the way of its requests
 * @returns a function that gives an event's weight, or 0 if its kind is not important
 */
export function weigher(kernel: Kernel, skipsRoutine: boolean): (event: Worded) => number {
  const notes = listNoteWeights(kernel, skipsRoutine);
  return ({ source, key, args, wording }) => {
    if (source !== 'note') return wording || source === 'check' ? WEIGHTS[source] : 0;
    const weight = (notes.get(key) ?? -Infinity) + (wording ? IDEA_BONUS : 0);
    return weight >= STORY_WEIGHT && !Object.values(args).some(isInternal) ? weight : 0;
  };
}
