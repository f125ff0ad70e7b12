import { expect, test } from 'vitest';
import { scenarioForDrawing } from '../../../core/model/sheet.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import { registry } from '../../registry.ts';

test.each([
  [['a', 'b'], ['too-few-replicas']],
  [['a', 'b', 'c'], []],
])('section 4.3: recovery needs a majority of the others, so the replicas %j give the warnings %j', (ids, codes) => {
  const sheet = scenarioForDrawing(
    'own',
    { en: '', zh: '' },
    { nodes: ids.map((id) => ({ id, label: id })), links: [] },
  );
  const scenario = { ...sheet, processes: [{ protocol: 'viewstamped', nodes: 'all', config: {} } as const] };
  expect(warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code)).toEqual(codes);
});
