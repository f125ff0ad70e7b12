// The Chinese names of nodes, against the scenarios and lessons that show them.
import { expect, test } from 'vitest';
import { textInLanguage } from '../core/model/presentation/lesson.ts';
import type { FamilyNodeNames } from '../core/model/presentation/node-names.ts';
import { course } from './course.ts';
import { builtinScenarios } from './registry.ts';

const families = import.meta.glob<FamilyNodeNames>('./*/node-names.ts', { eager: true, import: 'nodeNames' });
const names = new Map(Object.values(families).flatMap((family) => Object.entries(family)));
const ids = [...new Set([...course.map(({ scenario }) => scenario), ...names.keys()])];

test.each(ids)('%s has a Chinese name for each label that is a word, and its Chinese texts use no other', (id) => {
  const { topology, text, suggestion } = builtinScenarios.find((each) => each.id === id)!;
  const words = topology.nodes.map(({ label }) => label).filter((label) => /^[a-z]{3,}$/.test(label));
  expect(Object.keys(names.get(id) ?? {}).toSorted()).toEqual(words.toSorted());
  const steps = course.flatMap((lesson) => (lesson.scenario === id ? lesson.steps : []));
  const sentences = [suggestion?.answer, ...steps.flatMap(({ says, question }) => [says, question?.explains])];
  const chinese = [...Object.values(text.zh), ...sentences.map((each) => textInLanguage('zh', each ?? ''))].join('\n');
  const latin = chinese.replace(/\{.*?\}/g, '').split(/\W+/);
  expect(words.filter((word) => latin.includes(word))).toEqual([]);
});
