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
 * The faults of a hunt by default. `disk-lost` is left out, because a lost disk breaks every promise that was stored on
 * the disk. `pause` is left out, because one more kind would give every seed other faults than earlier releases did.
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

/** The source that runs in the sandbox. `isLoading`: its top level does, and no function of its definition. */
export type RunningCode = { readonly code: string; readonly isLoading: boolean };

/**
 * Whether a source may run. Code that was stopped in a step is loaded but not started; code that was stopped while
 * loading is not loaded again.
 */
export type CodePermission = boolean | 'stopped' | 'stopped-loading';

/** Thrown by the watchdog. The verdict depends on the wall clock, so a catcher rethrows it and keeps it out of the run. */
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

/** The thousands of events that a seed of a hunt may spend on runs with aimed faults, by default. */
export const EFFORT_USUAL = 10;
