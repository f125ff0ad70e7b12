import { defineEntry } from '../../../core/model/protocol.ts';
import { metricResult } from '../../shared/results.ts';
import { storeAndForwardHeadline } from './headline.ts';
import { storeAndForward } from './protocol.ts';
import { storeAndForwardSettings } from './settings.ts';
import { storeAndForwardMetrics, storeAndForwardSteps, storeAndForwardTiming } from './timing.ts';
import { storeAndForwardAppearance } from './appearance.ts';

export const storeAndForwardDefinition = defineEntry({
  protocol: storeAndForward,
  presenter: {
    ...storeAndForwardAppearance,
    project: ({ role, message, packets }) => ({ glyph: role, numbers: { message, packets } }),
    panels: () => [],
  },
  settings: storeAndForwardSettings,
  metrics: storeAndForwardMetrics,
  headline: storeAndForwardHeadline,
  // A message that never arrives has no delay to compare.
  result: (...ends) =>
    ends.every(({ metric }) => metric('lastDelayMs')) ? metricResult('lastDelayMs')(...ends) : null,
  keyMetric: 'lastDelayMs',
  charts: [storeAndForwardTiming],
  steps: storeAndForwardSteps,
  limit: { nodes: 200 },
});
