import type { ResultDescriber } from '../../../core/model/result.ts';
import { metricResult } from '../../shared/results.ts';
import type { State } from './state.ts';

export const tcpResult: ResultDescriber<State> = (changed, without) => {
  // Below another protocol, TCP has no transfer of its own.
  if (!without.running.some(({ state }) => state.written > 0)) return null;
  return metricResult('bytesReceivedInOrder', 'throughputMbps')(changed, without);
};
