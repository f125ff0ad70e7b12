import type { RunEnd } from '../../../core/model/result.ts';
import { metricResult, singleBrokerResult, describeHolder } from '../../shared/results.ts';
import type { State } from './state.ts';

/** The brokers that lead quorum queues. */
function listLeaders({ running }: RunEnd<State>) {
  const leads = (state: State): boolean =>
    state.role === 'broker' && state.leads && state.definitions.queues.some(({ quorum }) => quorum);
  return running.filter(({ state }) => leads(state)).map(({ node }) => node);
}

/** A queue without a leader states its missing majority as a condition. */
export const rabbitmqResult = singleBrokerResult<State>(
  (changed, without) =>
    describeHolder('leader', listLeaders(changed), []) ?? metricResult('messagesHandledAgain')(changed, without),
);
