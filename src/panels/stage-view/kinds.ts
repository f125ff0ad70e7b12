import type { ComponentType } from 'react';
import type { StageViewKind } from '../../../workers/core/model/presentation/stage-view.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';

type Body = ComponentType<StageViewProps>;

type Kind = {
  readonly Body: Body;
  /** The view needs width more than height, so a single run has it below the network. */
  readonly isWide?: true;
};

const lazyView = <Name extends string>(name: Name, load: () => Promise<Record<NoInfer<Name>, Body>>): Body =>
  lazyComponent(load, (module): Body => module[name]);

/** The text `view.KIND` names each. */
export const kinds: Record<Exclude<StageViewKind, 'network'>, Kind> = {
  logs: { Body: lazyView('StageLogs', () => import('../logs/StageLogs.tsx')) },
};
