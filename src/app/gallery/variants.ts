import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';

/** A family's scenarios by card: the scenario that is pictured, then its variants. */
export function groupVariants({ scenarios, variants = [] }: Family): readonly (readonly Scenario[])[] {
  const listed = variants.map((ids) => ids.flatMap((id) => scenarios.filter((scenario) => scenario.id === id)));
  const others = scenarios.filter(({ id }) => !variants.flat().includes(id));
  return [...listed, ...others.map((scenario) => [scenario])];
}
