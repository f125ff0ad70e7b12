import type { Scenario } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { onAllNodes, parametersFor, type ProtocolDraft } from '../../../shared/scenarios/builder.ts';
import { figure } from '../../../shared/scenarios/question.ts';
import { link, placed } from '../../../shared/scenarios/topology.ts';
import type { httpSettings } from '../../http/settings.ts';
import { messageScenario } from '../build.ts';

type Draft = ProtocolDraft<typeof httpSettings> & {
  /** A second server. */
  readonly spare?: string;
};

/** A browser C that loads a page from a server S. */
export function webScenario({ spare, config, parameters, ...rest }: Draft): Scenario {
  const way = { latency: 25 * MILLISECOND, bandwidth: 10_000_000 };
  const others = spare === undefined ? [] : [[spare, -1, 0] as const];
  return messageScenario({
    topology: {
      nodes: placed(['C', 0, 0], ['S', 1, 0], ...others),
      links: [link('C', 'S', way), ...others.map(([other]) => link('C', other, way))],
    },
    processes: [
      onAllNodes('tcp', { carries: ['http'], nagle: false }),
      onAllNodes('http', { browser: 'C', server: 'S', ...(spare !== undefined && { spare }), ...config }),
    ],
    parameters: parametersFor('http', parameters),
    horizon: 2 * SECOND,
    ...rest,
  });
}

export const pageComplete = figure('pageCompleteMs', 'Page loaded', '网页加载完成');
