/** Failures that hold at the same time: which can matter, how likely they are, and how long they overlap. */
import type { FailingTarget, FailureClass } from '../../../core/contract/availability.ts';
import type { StatedFailure } from '../../../core/model/stated-failures.ts';

/** Ascending indices of classes; one stands here once for each of its targets that fails. */
export type Combination = readonly number[];

/** The targets that stand for a combination; null if its classes have too few. */
export function pickTargets(classes: readonly FailureClass[], combination: Combination): FailingTarget[] | null {
  const picked: FailingTarget[] = [];
  for (const index of combination) {
    const free = classes[index]!.targets.find(({ name }) => picked.every((other) => other.name !== name));
    if (!free) return null;
    picked.push(free);
  }
  return picked;
}

/** Every part of a combination, the empty one and the whole included, once for each choice of targets. */
export function listSubsets(combination: Combination): Combination[] {
  return combination.reduce<Combination[]>((all, index) => [...all, ...all.map((some) => [...some, index])], [[]]);
}

/** Whether one may stand in for the other. A region does for anything outside it. */
function backEachOtherUp(a: FailureClass, b: FailureClass): boolean {
  if ([a, b].some(({ failure }) => failure.fault === 'deploy')) return false;
  const isInside = (inner: FailureClass, outer: FailureClass): boolean =>
    outer.failure.kind === 'region' && inner.failure.kind === 'node' && inner.region === outer.region;
  if (isInside(a, b) || isInside(b, a)) return false;
  const isOfNoPart = [a, b].some(({ failure }) => failure.parts.length === 0);
  return isOfNoPart || a.failure.parts.some((part) => b.backups.includes(part));
}

/** Each target is down for `for` once in `every`, whatever the others do. */
export class Combinations {
  readonly classes: readonly FailureClass[];
  readonly #stated: readonly StatedFailure[];

  constructor(classes: readonly FailureClass[], stated: readonly StatedFailure[]) {
    this.classes = classes;
    this.#stated = stated;
  }

  #statedOf = (index: number): StatedFailure => this.#stated[this.classes[index]!.stated]!;

  /** The mean time until the first of the failures ends; null for a deploy, and without any failure. */
  lengthOf(combination: Combination): number | null {
    const lengths = combination.map((index) => this.#statedOf(index).forS);
    if (lengths.length <= 1) return lengths[0] ?? null;
    return 1 / lengths.reduce<number>((sum, length) => sum + 1 / length!, 0);
  }

  /** The share of the time in which one choice of targets is down. */
  #shareOf(combination: Combination): number {
    return combination.map(this.#statedOf).reduce((share, { everyS, forS }) => (share * (forS ?? 0)) / everyS, 1);
  }

  /** How often in a second one choice of targets begins to be down. */
  rateOf(combination: Combination): number {
    if (combination.length === 1) return 1 / this.#statedOf(combination[0]!).everyS;
    return this.#shareOf(combination) / this.lengthOf(combination)!;
  }

  /** The number of choices of targets that a combination stands for. */
  countOf(combination: Combination): number {
    return combination.reduce((count, index, at) => {
      const earlier = combination.slice(0, at);
      const taken = pickTargets(this.classes, earlier)!.map(({ name }) => name);
      const free = this.classes[index]!.targets.filter(({ name }) => !taken.includes(name));
      return (count * free.length) / (1 + earlier.filter((other) => other === index).length);
    }, 1);
  }

  /** At least the share of the time in which a combination holds. */
  likelihoodOf = (combination: Combination): number => this.countOf(combination) * this.#shareOf(combination);

  /** The combinations of one failure more than those that were tried, the likeliest first. */
  listNext(tried: readonly Combination[]): Combination[] {
    const known = new Set(tried.map(String));
    const isNext = (larger: Combination): boolean =>
      !known.has(String(larger)) &&
      larger.every((_index, at) => known.has(String(larger.toSpliced(at, 1)))) &&
      (larger.length > 2 || backEachOtherUp(this.classes[larger[0]!]!, this.classes[larger[1]!]!)) &&
      pickTargets(this.classes, larger) !== null;
    const indices = [...this.classes.keys()];
    return tried
      .flatMap((smaller) => indices.slice(smaller.at(-1) ?? indices.length).map((index) => [...smaller, index]))
      .filter(isNext)
      .sort((a, b) => this.likelihoodOf(b) - this.likelihoodOf(a));
  }
}
