import { describe, expect, test } from 'vitest';
import type { LinkFrame, EventChunk } from './contract.ts';
import type { ProcessView } from '../core/model/presentation/process-view.ts';
import { splitChunk, withoutLists } from './chunk-parts.ts';

const direction = { latency: 1, jitter: 0, bandwidth: 0, queue: 0, loss: 0, duplication: 0, cost: 1 };

function linkFrame(index: number): LinkFrame {
  return {
    spec: { id: `l${index}`, ends: ['a', 'b'], detection: 0, directions: [direction, direction] },
    state: { cut: [null, null], directions: [direction, direction] },
  };
}

function chunkOf(links: number, knows: number): EventChunk {
  const view = (badge: string): ProcessView => ({
    glyph: 'router',
    badge,
    numbers: {},
    knows: Array.from({ length: knows }, (_item, at) => [`n${at}`, at] as const),
  });
  return {
    run: 'r',
    branch: 2,
    opening: {
      event: -1,
      time: 0,
      nodes: [],
      links: Array.from({ length: links }, (_item, index) => linkFrame(index)),
      flights: [],
      panels: [],
    },
    events: Array.from({ length: 100 }, (_item, event) => ({
      event,
      time: event,
      cause: null,
      node: 'a',
      process: 'p',
      input: { kind: 'timer', timer: 't' } as const,
      effects: [],
      view: view(String(event)),
    })),
    panels: [{ event: 3, panels: { node: 'a', process: 'p', panels: [] } }],
    watch: 'a',
    nextTime: 7,
  };
}

describe('a chunk in parts', () => {
  test('has all its items, in their order, and what is left of it has none', () => {
    const chunk = chunkOf(3_000, 500);
    const parts = splitChunk(chunk);
    expect(parts.flatMap((part) => part.links)).toEqual(chunk.opening.links);
    expect(parts.flatMap((part) => part.events)).toEqual(chunk.events);
    expect(parts.flatMap((part) => part.panels)).toEqual(chunk.panels);
    expect(withoutLists(chunk)).toEqual({ ...chunk, opening: { ...chunk.opening, links: [] }, events: [], panels: [] });
  });

  test('is in more parts the more there is in it, however few its items', () => {
    const events = (knows: number): number =>
      splitChunk(chunkOf(0, knows)).filter((part) => part.events.length > 0).length;
    expect(events(1)).toBe(1);
    expect(events(500)).toBeGreaterThan(3);
  });
});
