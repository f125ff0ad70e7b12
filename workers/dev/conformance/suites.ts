import type { Suite } from './suite.ts';

/** In the order of docs/fidelity.md. */
export const suites: readonly Suite[] = [];
