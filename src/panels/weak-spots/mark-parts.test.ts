import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { planWeakSpots } from '../../../workers/analysis/weak-spots/plan.ts';
import { Sentences } from '../../../workers/analysis/weak-spots/report/sentences.ts';
import { tryFailure } from '../../../workers/analysis/weak-spots/trial.ts';
import { expandShort } from '../../../workers/io/scenarios/short/expand.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { markParts } from './mark-parts.ts';

const LIBRARY = `parts:
  readers: { is: clients, rate: 40/s, calls: { front/find: 75%, front/lend: 25% }, timeout: 1s }
  staff: { is: clients, rate: 8/s, calls: front/lend, timeout: 1s }
  guests: { is: clients, rate: 8/s, calls: front/find, timeout: 1s }
  front: { is: service, endpoints: { find: [{ work: 5ms }], lend: [ledger] } }
  ledger: { is: database }`;

function markCrash(isOpen: boolean) {
  const subject = { scenario: expandShort(parse(LIBRARY), registry).scenario, registry };
  const { terms, trials } = planWeakSpots(subject, { faults: ['crash'], duration: 5e9 });
  const crash = tryFailure(
    subject,
    terms,
    trials.find(({ failure }) => failure.target === 'ledger')!,
  );
  return markParts([crash], isOpen ? crash : undefined, new Sentences(terms.baseline, 'en'), 'en');
}

test('the figure of a closed failure stands with its condition', () => {
  expect(markCrash(false).ofPart('ledger', ['ledger'])).toMatchObject({
    figure: expect.stringMatching(/^\d+% fail$/),
    note: 'if ledger crashes',
  });
});

test('an open failure marks every group of clients that it harms, each with its own share', () => {
  const marks = markCrash(true);
  const figures = ['readers', 'staff', 'guests'].map((part) => marks.ofPart(part, [part]).figure);
  expect(figures).toEqual([expect.stringMatching(/^2\d% fail$/), expect.stringMatching(/^9\d% fail$/), '']);
});
