import { expect, test } from 'vitest';
import { newest, none, withNewest, type Newest } from './newest.ts';

test('at least the newest hundred items are kept in their order, fewer than two hundred are, and earlier versions stay as they were', () => {
  const versions: Newest<number>[] = [none];
  for (let item = 0; item < 500; item++) versions.push(withNewest(versions[item]!, [item], 100));
  for (const [count, version] of versions.entries()) {
    const kept = newest(version);
    expect(kept.length).toBeGreaterThanOrEqual(Math.min(count, 100));
    expect(kept.length).toBeLessThan(200);
    expect(kept).toEqual(kept.map((_item, at) => count - kept.length + at));
  }
});
