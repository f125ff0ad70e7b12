/** The kinds of fault that a hunt can inject. A correct protocol survives all except `disk-lost`. */
export const faultKinds = [
  'cut',
  'one-way',
  'partition',
  'crash',
  'loss',
  'slow',
  'delay',
  'duplicate',
  'skew',
  'disk-lost',
  'stale',
  'pause',
] as const;

export type FaultKind = (typeof faultKinds)[number];

/**
 * The faults that a hunt injects by default. `disk-lost` is left out, because no protocol can keep its promises without
 * its disk. `pause` is left out so that each seed gives the same faults as in earlier releases.
 */
export const survivableFaults: readonly FaultKind[] = faultKinds.filter(
  (kind) => kind !== 'disk-lost' && kind !== 'pause',
);

/** The faults of a hunt by default, without those that are fatal to one of its protocols. */
export function usualFaults(
  protocols: readonly { readonly fatalFaults?: readonly FaultKind[] }[],
): readonly FaultKind[] {
  return survivableFaults.filter((kind) => !protocols.some(({ fatalFaults }) => fatalFaults?.includes(kind)));
}

/** The code that is running in the sandbox. `isLoading`: the module's top level is running, not one of its handlers. */
export type RunningCode = { readonly code: string; readonly isLoading: boolean };

/**
 * Whether a source may run. Code that was stopped in a step is loaded but not started; code that was stopped while
 * loading is not loaded again.
 */
export type CodePermission = boolean | 'stopped' | 'stopped-loading';

/**
 * Thrown by the watchdog when code runs for too long. That depends on the wall clock, so code that catches this error
 * must rethrow it, and never record it in the run.
 */
export class CodeStopped extends Error {
  override readonly name = 'CodeStopped';
}

/** What an algorithm's author has done wrong. Each has the text `code.KIND` in `workers/io/text/`. */
export type MistakeKind =
  | 'error'
  | 'changed'
  | 'not-json'
  | 'no-return'
  | 'no-result'
  | 'drawing'
  | 'no-expire'
  | 'unknown-bug'
  | 'reply'
  | 'chance'
  | 'clock'
  | 'random'
  | 'timer'
  | 'unknown-node'
  | 'loop'
  | 'flood'
  | 'steps'
  | 'memory'
  | 'no-export'
  | 'unknown-key'
  | 'definition';

/** The default budget of one seed of a hunt for runs with targeted faults, in thousands of events. */
export const EFFORT_USUAL = 10;
