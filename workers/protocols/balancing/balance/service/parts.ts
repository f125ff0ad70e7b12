/** How busy each part is, read from the states of its instances. */
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { PartLoad } from '../../../../core/model/presentation/chart.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { utilisationOf } from './load.ts';
import { service } from './protocol.ts';
import type { InstanceState } from './state.ts';

/** The services, caches and databases that are up. */
export function workingInstances(worldView: WorldView): readonly InstanceState[] {
  return worldView.nodes.flatMap((node) => {
    const state = stateOf(service, worldView, node);
    return state && state.role !== 'balancer' && state.role !== 'clients' ? [state] : [];
  });
}

/** The part with the busiest instance comes first: more load saturates that one first. */
export function partLoads(worldView: WorldView): readonly PartLoad[] {
  const all = workingInstances(worldView);
  const loads = [...new Set(all.map(({ part }) => part))].map((name): PartLoad => {
    const instances = all.filter(({ part }) => part === name);
    const sum = (read: (state: InstanceState) => number): number =>
      instances.reduce((total, state) => total + read(state), 0);
    return {
      name,
      instances: instances.length,
      workers: sum(({ workers }) => workers),
      utilisation: sum(({ load }) => utilisationOf(load)) / instances.length,
      utilisationMax: Math.max(...instances.map(({ load }) => utilisationOf(load))),
      waiting: sum(({ waiting }) => waiting.size),
      done: sum(({ done }) => done),
      failed: sum(({ failed }) => failed),
    };
  });
  return loads.toSorted((a, b) => b.utilisationMax - a.utilisationMax);
}
