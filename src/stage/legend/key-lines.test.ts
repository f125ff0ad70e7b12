import { expect, test } from 'vitest';
import { linesOf, type MetKind } from './key-lines.ts';

function met(kind: string, more: Partial<MetKind> = {}): MetKind {
  return { id: kind, process: 'own', kind, glyph: { shape: 'square', hue: 'blue' }, marks: {}, ...more };
}

const namesOf = (...kinds: readonly MetKind[]): readonly string[] => linesOf(kinds).map(({ name }) => name);

test('kinds that look alike share a line, which names them both', () => {
  const vote = met('Vote', { glyph: { shape: 'dot', hue: 'teal' } });
  expect(namesOf(met('Delete'), vote, met('Commit'))).toEqual(['Delete, Commit', 'Vote']);
});

test('a look that more than two kinds share is that of the other messages', () => {
  expect(namesOf(met('Get'), met('Put'), met('Delete'))).toEqual(['other messages']);
});

test('a look that two protocols share is explained for both, and a name stands once', () => {
  expect(namesOf(met('Publish'), met('Publish', { process: 'other' }), met('Data', { process: 'tcp' }))).toEqual([
    'Publish, Data',
  ]);
});

test('looks that have the same name share a line, which shows them all', () => {
  const lines = linesOf([met('Answer'), met('Answer', { glyph: { shape: 'dot', hue: 'teal' } })]);
  expect(lines.map(({ name, looks }) => [name, looks.length])).toEqual([['Answer', 2]]);
});

test('a refusal has a line of its own', () => {
  expect(namesOf(met('Answer'), met('Answer', { marks: { refused: true } }))).toEqual(['Answer', 'Refusal']);
});

test('in the legend of two runs, a kind that only run A sends is marked', () => {
  const [shared, other] = [met('Prepare', { isAbove: true }), met('RequestVote', { isAbove: true })];
  expect(namesOf(met('Prepare'), shared, other)).toEqual(['Prepare, RequestVote (A)']);
});
