import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: {
    dijkstra: { kind: 'steps' },
    'distance-vector': { kind: 'chart' },
    'path-vector': { kind: 'network' },
    'link-state': { kind: 'network' },
  },
  named: {
    'routing-textbook': { kind: 'steps', mark: '(z)' },
    'routing-two-ways': { kind: 'maps', mark: 'B' },
    'routing-ring': { kind: 'sequence' },
    'routing-arpanet-1969': { kind: 'delays' },
    'routing-two-cuts': { kind: 'timeline', id: 'probes' },
    'routing-flapping-link': { kind: 'timeline', id: 'probes' },
    'routing-lost-hello': { kind: 'timeline', id: 'probes' },
    'routing-maintenance': { kind: 'timeline', id: 'probes' },
    'routing-ospf-and-rip': { kind: 'timeline', id: 'probes' },
    'routing-two-areas': { kind: 'sequence' },
  },
};
