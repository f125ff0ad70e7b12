import { splitIntoClusters } from '../../core/kernel/clusters.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import { parseExpectation } from '../../core/model/expectation.ts';
import { shareFields, summaryFields } from '../../core/model/headline.ts';
import { partFields } from '../../core/model/presentation/system.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isGoal, itemsUnder } from '../../core/model/stated-failures.ts';
import { InputError, shown } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';

/**
 * Groups come into being during a run, so only a figure's own name can be checked beforehand.
 * @throws InputError for a text that is no expectation, or names a figure that the scenario does not have
 */
export function checkExpectation(text: string, scenario: Scenario, registry: Registry, path: string): void {
  const expectation = parseExpectation(text);
  if (!expectation) throw new InputError('expect.syntax', { path, found: shown(text) });
  const metrics = splitIntoClusters(scenario, protocolsOf(scenario, registry)).flatMap((entry) =>
    entry.metrics.map(({ name }) => name),
  );
  const { group, figure, bound } = expectation;
  if (metrics.some((name) => name === expectation.name)) return;
  const known: readonly string[] = [
    ...summaryFields,
    'availability',
    ...(group === null ? ['outages', ...metrics] : partFields),
  ];
  if (!known.includes(figure)) {
    const meant = nearest(figure, known);
    if (meant === null) throw new InputError('expect.figure', { path, found: shown(figure), known: summaryFields });
    throw new InputError('scenario.reference-nearest', { path, found: shown(figure), nearest: meant });
  }
  const isShare = [...shareFields, 'busy', 'availability'].includes(figure);
  if (isShare && Number(bound) > 1) throw new InputError('expect.share', { path, found: shown(text) });
}

/** The scenario with further expectations, such as those of `--expect`. @throws InputError */
export function withExpectations(scenario: Scenario, texts: readonly string[], registry: Registry): Scenario {
  for (const text of texts) checkExpectation(text, scenario, registry, '--expect');
  const [goals, ofRun] = [texts.filter(isGoal), texts.filter((text) => !isGoal(text))];
  const { source, expect = [] } = scenario;
  const written = [...new Set([...itemsUnder(source?.document, 'expect'), ...goals])];
  return {
    ...scenario,
    ...(ofRun.length > 0 && { expect: [...new Set([...expect, ...ofRun])] }),
    ...(source && goals.length > 0 && { source: { ...source, document: { ...source.document, expect: written } } }),
  };
}
