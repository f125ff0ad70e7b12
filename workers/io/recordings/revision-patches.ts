/** What only an old link needs, in a module of its own so that it is loaded only then. */
import earlier from '../../protocols/revisions/earlier.json' with { type: 'json' };
import type { Patches } from './revisions.ts';

export { applyPatch } from 'rfc6902';

// TypeScript widens the `op` of a JSON module to `string`.
export const patches = earlier as Patches;
