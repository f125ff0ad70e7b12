import { drawBelow, nameWords, Purpose, seedKey } from '../../../core/kernel/draws.ts';
import type { Random } from '../../conformance/suite.ts';

export function randomOf(purpose: string, seed: number): Random {
  let draws = 0;
  return (below) => drawBelow(seedKey(seed), nameWords(purpose), draws++, Purpose.process, below);
}
