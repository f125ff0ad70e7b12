import { afterAll, vi } from 'vitest';
import { loadAppearances } from '../protocols/appearance.ts';

// The page brings what a protocol shows of itself with the first run of it; tests have all of them from the start.
await loadAppearances();

// The next test file runs in the same thread.
afterAll(() => {
  vi.unstubAllGlobals();
});
