/** The writes that a failure has made twice, or left without their message. */
import type { TrialTerms } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Writes } from '../../protocols/systems/service/measuring/repeated-writes.ts';
import { listUnpublishing, type DualWrites } from '../../protocols/systems/service/measuring/unpublished-writes.ts';
import { isBeyondChance } from '../runs/effect/effect.ts';
import { readMetric } from './period.ts';

type Counts = Pick<TrialTerms, 'writesRepeated' | 'writesUnpublished'>;

/** @param stretch how many times as long this run is as the `usual` one */
export function countBadWrites(kernel: Kernel, usual: Counts, stretch: number) {
  const { folds, world, worldView } = kernel;
  const countAdded = (name: keyof Counts): number => {
    const usually = Math.ceil(usual[name] * stretch);
    const added = Math.max(0, readMetric(kernel, name) - usually);
    return isBeyondChance(added, usually) ? added : 0;
  };
  const writesRepeated = countAdded('writesRepeated');
  const writesUnpublished = countAdded('writesUnpublished');
  return {
    writesRepeated,
    ...(writesRepeated > 0 && { repeatedAt: (folds.metricFold(world, 'writesRepeated') as Writes).parts }),
    ...(writesUnpublished > 0 && {
      writesUnpublished,
      unpublishedAt: listUnpublishing(folds.metricFold(world, 'writesUnpublished') as DualWrites, worldView),
    }),
  };
}
