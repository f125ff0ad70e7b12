import { afterAll, vi } from 'vitest';
import { bringViews } from '../protocols/appearance.ts';

// The page brings what a protocol shows of itself with the first run of it; tests have all of them from the start.
await bringViews();

// The next test file runs in the same thread.
afterAll(() => {
  vi.unstubAllGlobals();
});
