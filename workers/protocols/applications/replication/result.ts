import type { ResultDescriber } from '../../../core/model/result.ts';
import { nodesInRole, describeHolder } from '../../shared/results.ts';

export const replicationResult: ResultDescriber = (changed, without) =>
  describeHolder('primary', nodesInRole(changed, 'primary'), nodesInRole(without, 'primary'));
