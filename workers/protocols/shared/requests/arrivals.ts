/** When requests and messages arrive. The times depend on nothing but the seed, so two runs are given the same work. */
import type { DrawKey } from '../../../core/model/protocol.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { variate } from '../variates.ts';

export type Drawing = { draw(of: DrawKey, below: number): number };

/** `rate` is that of all sources together; `burst` counts only for bursty arrivals. */
type Pattern = {
  readonly arrivals: 'constant' | 'poisson' | 'bursty' | 'trace';
  readonly rate: number;
  readonly burst: number;
};

/** Which of how many sources one is, and how many of its requests have come. */
type Source = { readonly place: number; readonly clients: number; readonly begun: number };

/** The time before the arrival of this number in a Poisson process. */
export function poissonGap(self: Drawing, mean: Nanoseconds, number: number): Nanoseconds {
  return variate('exponential', mean, 0, (n, below) => self.draw(['arrival', number, n], below));
}

/** The time from a source's last request to its next, in an open loop. */
export function arrivalGap(
  self: Drawing,
  { arrivals, rate, burst }: Pattern,
  { begun, place, clients }: Source,
): Nanoseconds {
  const mean = Math.round((SECOND * clients) / rate);
  switch (arrivals) {
    case 'constant':
    case 'trace':
      // The sources take turns.
      return begun === 0 ? Math.floor((mean * place) / clients) : mean;
    case 'poisson':
      return poissonGap(self, mean, begun);
    case 'bursty':
      return begun % burst > 0 ? 0 : poissonGap(self, mean * burst, begun);
  }
}

/** Whether a source has made its share of the requests. @param requests of all sources together; 0: without end */
export function hasMadeAll(requests: number, { begun, place, clients }: Source): boolean {
  return requests > 0 && begun * clients + place >= requests;
}
