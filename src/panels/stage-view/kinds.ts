import type { ComponentType } from 'react';
import type { StageViewKind } from '../../../workers/core/model/presentation/stage-view.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';

type Kind = {
  readonly Body: ComponentType<StageViewProps>;
  /** The view needs width more than height, so a single run has it below the network. */
  readonly isWide?: true;
  /** The view shows what the nodes hold, which explains any action. The others are chosen for a scenario's question. */
  readonly isGeneral?: true;
  /** The view needs more than a strip below a phone's network, so on a low stage the two take turns. */
  readonly isTall?: true;
};

const Diagram = lazyComponent(() => import('../diagrams/DiagramView.tsx'), 'DiagramView');

/** The text `stage-view.KIND` names each. */
export const kinds: Record<StageViewKind, Kind | null> = {
  network: null,
  messages: {
    Body: lazyComponent(() => import('../messages/StageMessages.tsx'), 'StageMessages'),
    isWide: true,
    isGeneral: true,
  },
  logs: { Body: lazyComponent(() => import('../logs/StageLogs.tsx'), 'StageLogs'), isGeneral: true },
  sequence: { Body: lazyComponent(() => import('./Sequence.tsx'), 'Sequence') },
  ring: { Body: lazyComponent(() => import('./Tables.tsx'), 'NodePanels') },
  majorities: { Body: Diagram, isGeneral: true, isTall: true },
  turns: { Body: Diagram, isGeneral: true, isTall: true },
  maps: { Body: Diagram, isGeneral: true, isTall: true },
  queues: { Body: Diagram, isGeneral: true, isTall: true },
  pseudocode: { Body: lazyComponent(() => import('../pseudocode/StageCode.tsx'), 'StageCode'), isGeneral: true },
  table: { Body: lazyComponent(() => import('./Tables.tsx'), 'NodePanels') },
  steps: { Body: lazyComponent(() => import('./Tables.tsx'), 'StepTable'), isGeneral: true },
  activity: { Body: lazyComponent(() => import('./Timelines.tsx'), 'StageActivity'), isWide: true },
  timeline: { Body: lazyComponent(() => import('./Timelines.tsx'), 'StageTrack'), isWide: true },
  chart: { Body: lazyComponent(() => import('./StageCharts.tsx'), 'StageChart'), isWide: true },
  window: { Body: lazyComponent(() => import('./StageCharts.tsx'), 'StageWindow'), isWide: true },
  delays: { Body: lazyComponent(() => import('./StageCharts.tsx'), 'StageDelays') },
  timing: { Body: Diagram, isWide: true, isGeneral: true },
  delivery: { Body: Diagram, isWide: true, isGeneral: true },
  bytes: { Body: Diagram, isWide: true, isGeneral: true },
  throughput: { Body: Diagram, isWide: true, isGeneral: true },
  layers: { Body: lazyComponent(() => import('../diagrams/Layers.tsx'), 'Layers'), isWide: true, isGeneral: true },
  waterfall: { Body: lazyComponent(() => import('./StageWaterfall.tsx'), 'StageWaterfall'), isWide: true },
};
