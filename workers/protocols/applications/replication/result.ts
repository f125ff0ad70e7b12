import type { ResultTeller } from '../../../core/model/result.ts';
import { nodesInRole, tellHolder } from '../../shared/results.ts';

export const replicationResult: ResultTeller = (changed, without) =>
  tellHolder('primary', nodesInRole(changed, 'primary'), nodesInRole(without, 'primary'));
