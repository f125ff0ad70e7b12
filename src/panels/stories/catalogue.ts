import type { Story } from '../../../workers/core/model/presentation/story.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';

const modules = import.meta.glob<{ readonly stories: readonly Story[] }>('/workers/protocols/*/stories.ts');

/** The stories of all families, the plainest first. */
export async function loadStories(): Promise<readonly Story[]> {
  const loaded = await Promise.all(Object.values(modules).map(importWithRetry));
  return loaded.flatMap(({ stories }) => stories).toSorted((a, b) => a.order - b.order);
}
