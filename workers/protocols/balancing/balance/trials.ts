import type { Trials } from '../../../core/model/trials.ts';
import type { Config } from './state.ts';

export const balanceTrials: Trials<Config> = {
  slowDown({ servers, speeds }, node, factor) {
    if (!servers.includes(node)) return null;
    return { speeds: servers.map((server, at) => (speeds[at] ?? 1) / (server === node ? factor : 1)) };
  },
};
