import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { TORN_FOR } from './flights.ts';
import { frameAt } from './frame.ts';
import { drawsFrom, makeTape, pictureAfter, chunkOf } from '../testing/tapes.ts';
import type { Playhead } from '../state/types.ts';
import type { EventChunk } from '../../../workers/service/contract.ts';

/** A playhead in the chunk: the event by `event`, the time by `part` of the gap to the next one. */
function playheadIn(chunk: EventChunk, event: number, part: number): Playhead {
  const at = event % (chunk.events.length + 1);
  const time = chunk.events[at - 1]?.time ?? chunk.opening.time;
  const next = chunk.events[at]?.time ?? chunk.nextTime ?? time + TORN_FOR * 2;
  return { event: chunk.opening.event + at, time: time + Math.floor((next - time) * part) };
}

const tapes = fc.record({
  seed: fc.integer(),
  first: fc.nat(200),
  walk: fc.array(fc.record({ event: fc.nat(400), part: fc.double({ min: 0, max: 1, noNaN: true }) }), {
    minLength: 1,
    maxLength: 20,
  }),
});

describe('frameAt', () => {
  test('after any walk of the playhead equals a fresh one', () => {
    fc.assert(
      fc.property(tapes, ({ seed, first, walk }) => {
        const tape = makeTape(5, 400, drawsFrom(seed));
        const chunk = chunkOf(tape, first, 150);
        for (const { event, part } of walk) {
          const playhead = playheadIn(chunk, event, part);
          expect(frameAt(chunk, playhead)).toEqual(frameAt(structuredClone(chunk), playhead));
        }
      }),
      { numRuns: 15 },
    );
  });

  test('shows what folding the events one by one gives', () => {
    fc.assert(
      fc.property(tapes, ({ seed, first, walk }) => {
        const tape = makeTape(5, 400, drawsFrom(seed));
        const chunk = chunkOf(tape, first, 150);
        for (const { event, part } of walk) {
          const playhead = playheadIn(chunk, event, part);
          const frame = frameAt(chunk, playhead);
          const picture = pictureAfter(tape, playhead.event);
          expect(frame.nodes).toEqual(picture.nodes);
          expect(frame.links).toEqual(picture.links);
          const byName = (a: { packet: string }, b: { packet: string }): number => (a.packet < b.packet ? -1 : 1);
          const packets = frame.flights.toSorted(byName);
          expect(packets).toEqual([...picture.flights].sort(byName));
          expect(frame.current?.event ?? chunk.opening.event).toBe(playhead.event);
        }
      }),
      { numRuns: 15 },
    );
  });

  test('gives the same lists while nothing in them changed, and another topology number when the set did', () => {
    const tape = makeTape(5, 300, drawsFrom(7));
    const chunk = chunkOf(tape, 0, 300);
    let before = frameAt(chunk, { event: -1, time: 0 });
    for (const event of tape.events) {
      const frame = frameAt(chunk, { event: event.event, time: event.time });
      const setChanged = event.effects.some((effect) => /^(added|removed)-/.test(effect.kind));
      expect(frame.topology !== before.topology).toBe(setChanged);
      const linksChanged = setChanged || event.effects.some((effect) => effect.kind === 'link');
      expect(frame.links === before.links || linksChanged).toBe(true);
      before = frame;
    }
  });

  test('shows a packet torn for 40 ms of virtual time where it was lost, and no longer', () => {
    const tape = makeTape(5, 400, drawsFrom(3));
    const chunk = chunkOf(tape, 0, 400);
    const losses = tape.events.flatMap((event) =>
      event.effects.flatMap((effect) => (effect.kind === 'lost' ? [{ event, effect }] : [])),
    );
    expect(losses.length).toBeGreaterThan(3);
    for (const { event, effect } of losses) {
      const find = (time: number) =>
        frameAt(chunk, { event: event.event, time }).torn.find((torn) => torn.packet === effect.packet);
      expect(find(event.time)).toMatchObject({ link: effect.link, position: effect.position, age: 0 });
      expect(find(event.time + TORN_FOR - 1)?.age).toBe(TORN_FOR - 1);
      expect(find(event.time + TORN_FOR)).toBeUndefined();
    }
  });
});
