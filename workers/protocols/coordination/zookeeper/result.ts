import type { ResultDescriber } from '../../../core/model/result.ts';
import { metricResult, nodesInRole, describeHolder } from '../../shared/results.ts';

/** The ensemble's leader if that has changed, and otherwise what the clients use the ensemble for. */
export const zookeeperResult: ResultDescriber = (changed, without) => {
  const holder = (position: 'leader' | 'lock', ...roles: string[]) =>
    describeHolder(position, nodesInRole(changed, ...roles), nodesInRole(without, ...roles));
  const hasChanged = (...roles: string[]): boolean =>
    nodesInRole(changed, ...roles).join() !== nodesInRole(without, ...roles).join();
  if (hasChanged('leader')) return holder('leader', 'leader');
  if (changed.agreement?.value === null) return { key: 'answer.lock.waiting', args: {} };
  const lock = holder('lock', 'has-lock', 'assumes-lock');
  if (hasChanged('has-lock', 'assumes-lock') || nodesInRole(changed, 'has-lock', 'assumes-lock').length > 1) {
    return lock;
  }
  return (
    holder('leader', 'elected', 'assumes-lead') ??
    metricResult('sessionsExpired')(changed, without) ??
    lock ??
    holder('leader', 'leader')
  );
};
