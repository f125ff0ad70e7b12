import { describe, expect, test } from 'vitest';
import { electDesignatedRouter, type Candidate } from './election.ts';

const router = (node: string, more: Partial<Candidate> = {}): Candidate => ({
  node,
  rank: Number(node.slice(1)),
  priority: 1,
  designated: null,
  backup: null,
  ...more,
});
const [r1, r2, r3] = [router('r1'), router('r2'), router('r3')];

describe('who is designated on a shared segment (RFC 2328, section 9.4)', () => {
  test('the highest priority wins, then the highest router ID; who comes second stands by', () => {
    const preferred = router('r1', { priority: 9 });
    expect(electDesignatedRouter(preferred, [r2, r3])).toEqual({ designated: 'r1', backup: 'r3' });
  });

  test('(1) a router of priority 0 is never chosen', () => {
    expect(electDesignatedRouter(router('r3', { priority: 0 }), [r1])).toEqual({ designated: 'r1', backup: 'r1' });
    expect(electDesignatedRouter(router('r3', { priority: 0 }), [])).toEqual({ designated: null, backup: null });
  });

  test('(2) and (3): the designated router and its backup stay when a router of higher priority joins', () => {
    const standing = { designated: 'r1', backup: 'r2' };
    expect(
      electDesignatedRouter(router('r9', { priority: 99 }), [router('r1', standing), router('r2', standing)]),
    ).toEqual(standing);
  });

  test('(3) when the designated router is gone its backup takes its place, and (4) finds another backup', () => {
    const before = { designated: 'gone', backup: 'r1' };
    expect(electDesignatedRouter(router('r1', before), [router('r2', before), router('r3', before)])).toEqual({
      designated: 'r1',
      backup: 'r3',
    });
  });
});
