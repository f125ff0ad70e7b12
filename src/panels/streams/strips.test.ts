import { expect, test } from 'vitest';
import type { Stream } from '../../../workers/core/model/presentation/process-view.ts';
import { cellBytes, reachOf, receivedCells, sentCells } from './strips.ts';

// 20 segments of 100 bytes. Five are acknowledged, the sixth is lost, two more have arrived, one is on its way; ten may
// be under way.
const idle: Stream = {
  peer: 'S',
  segmentBytes: 100,
  acknowledged: 1,
  flight: [],
  next: 1,
  allowed: 1,
  written: 1,
  received: 1,
  read: 1,
  beyond: [],
  room: 1001,
};
const sender: Stream = {
  ...idle,
  acknowledged: 501,
  flight: [
    { from: 501, to: 601, fate: 'lost', times: 2 },
    { from: 601, to: 701, fate: 'arrived', times: 1 },
    { from: 701, to: 801, fate: 'arrived', times: 1 },
    { from: 801, to: 901, fate: 'flying', times: 1 },
  ],
  next: 901,
  allowed: 1501,
  written: 2001,
};
const receiver: Stream = { ...idle, peer: 'C', received: 501, beyond: [{ from: 601, to: 801 }], room: 5001 };
const ends = { from: 'C', to: 'S', sender, receiver };

test('three segments stay in sight before the first that is not acknowledged', () =>
  expect(reachOf(ends, 10, 100)).toEqual({ from: 201, to: 1201 }));

test('on a phone, most of the few cells are those in flight', () =>
  expect(reachOf(ends, 4, 100)).toEqual({ from: 401, to: 801 }));

test('where all of it has room, it begins at the first byte', () => expect(reachOf(ends, 30, 100).from).toBe(1));

test('a few bytes have a cell each', () => {
  expect(cellBytes(ends, 10)).toBe(100);
  const hello = { ...ends, sender: { ...idle, segmentBytes: 1448, written: 6 } };
  expect(cellBytes(hello, 10)).toBe(1);
});

test('the sender: done, in flight or lost, allowed, and not yet', () => {
  const statuses = sentCells(sender, 100, { from: 201, to: 2201 }).map(({ status }) => status);
  expect(statuses).toEqual([
    ...Array<string>(3).fill('done'),
    'lost',
    'beyond',
    'beyond',
    'flying',
    ...Array<string>(6).fill('allowed'),
    ...Array<string>(5).fill('later'),
  ]);
});

test('the receiver: in order, a gap, what waits behind it, and room', () => {
  expect(receivedCells(receiver, 100, { from: 401, to: 1201 })).toEqual([
    { from: 401, to: 501, status: 'done', times: 1 },
    { from: 501, to: 601, status: 'missing', times: 1 },
    { from: 601, to: 701, status: 'beyond', times: 1 },
    { from: 701, to: 801, status: 'beyond', times: 1 },
    { from: 801, to: 1201, status: 'free', times: 1 },
  ]);
});
