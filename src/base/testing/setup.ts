import { afterAll, vi } from 'vitest';
import { loadDeferredTexts, loadProtocols } from '../i18n/text.ts';

// The page loads texts and appearances when it needs them. Tests have all from the start, so a missing text throws.
await Promise.all([loadDeferredTexts(), loadProtocols()]);

// The next test file runs in the same thread.
afterAll(() => {
  vi.unstubAllGlobals();
});
