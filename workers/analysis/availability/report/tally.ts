/** Arithmetic on counts of judged and bad work. */
import type { GroupSample, Tally } from '../../../core/contract/availability.ts';

export const noTally: Tally = { seconds: 0, judged: 0, bad: 0 };

export const keyOfGroup = ({ name, unit }: GroupSample['group']): string => `${unit} ${name}`;

/** `a + times × b` */
export function addTallies(a: Tally, b: Tally, times = 1): Tally {
  return { seconds: a.seconds + times * b.seconds, judged: a.judged + times * b.judged, bad: a.bad + times * b.bad };
}

/** The work between two entries of running totals. An index with a fraction lies between two entries. */
export function tallyBetween(totals: readonly Tally[], from: number, to: number): Tally {
  const totalAt = (index: number): Tally => {
    const [before, after] = [Math.floor(index), Math.ceil(index)].map((at) => totals[at] ?? totals.at(-1)!);
    return addTallies(before!, addTallies(after!, before!, -1), index % 1);
  };
  return addTallies(totalAt(to), totalAt(from), -1);
}

export const shareOf = ({ judged, bad }: Tally): number => (judged > 0 ? Math.min(1, Math.max(0, bad / judged)) : 0);
