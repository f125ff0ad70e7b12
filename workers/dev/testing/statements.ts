import type { Spot } from '../../core/contract/weak-spots.ts';

/** The statements of a weak spot's reason without their wording, such as `no-timeout ads`. */
export const listStated = ({ cause }: Spot): string[] =>
  cause?.statements?.map(({ kind, part }) => `${kind} ${part}`) ?? [];
