import fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { loadDeferredTexts, loadProtocols } from '../i18n/text.ts';

// The page loads texts and appearances when it needs them. Tests have all from the start, so a missing text throws.
await Promise.all([loadDeferredTexts(), loadProtocols()]);

fc.configureGlobal({ seed: Number(import.meta.env['VITE_SEED'] ?? 1) });

// The next test file runs in the same thread.
afterAll(() => {
  vi.unstubAllGlobals();
});
