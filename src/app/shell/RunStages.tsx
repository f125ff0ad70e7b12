import { useEffect, useRef, type ComponentProps, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { RetryBoundary, lazyComponent } from '../../base/ui/lazy-component.tsx';
import { embedding } from '../../base/preferences/embedding.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { useHeight } from '../../base/ui/useMeasured.ts';
import type { Pair } from '../../run/session/pair.ts';
import type { OpenSession } from '../../run/session/session.ts';
import { isSourceEdit, branchWithAncestors } from '../../run/state/branches.ts';
import { classes } from '../../stage/scene/classes.ts';
import type * as DeferredUi from './deferred-ui.ts';
import { placeholders } from './placeholders.tsx';
import { Stage } from './Stage.tsx';

// A run's heading, needed only by some protocols, and for the letters of two side-by-side runs.
const RunHead = lazyComponent(() => import('../../panels/compare/RunHead.tsx'), 'RunHead');
const RunSwitch = lazyComponent(() => import('../../panels/compare/RunSwitch.tsx'), 'RunSwitch');

type Props = Pick<StageProps, 'pair' | 'deferredUi'> & {
  /** The focused run. */
  readonly session: OpenSession;
  /** Drawn before the runs. */
  readonly sheet?: ReactNode;
  readonly children: ReactNode;
};

/** The stage of the run, or those of two side-by-side runs. A phone shows one of the two at a time, with a switch. */
export function RunStages({ session, pair, deferredUi, sheet, children }: Props): ReactNode {
  const { followFaults } = deferredUi;
  const [first, second] = pair?.runs ?? [session];
  useEffect(() => followFaults(first), [followFaults, first]);
  useEffect(() => second && followFaults(second), [followFaults, second]);
  const showsOneAtATime = useMedia(PHONE) && !embedding;
  const drawn = pair && !showsOneAtATime ? pair.runs : [session];
  return (
    <section className={classes('stage', { two: drawn.length > 1 })}>
      {pair && showsOneAtATime ? <RunSwitch pair={pair} /> : null}
      {sheet}
      {drawn.map((run) => (
        <RetryBoundary key={run.number}>
          <StageOf run={run} pair={pair} focused={run === session} deferredUi={deferredUi} />
        </RetryBoundary>
      ))}
      {children}
    </section>
  );
}

type StageProps = {
  readonly run: OpenSession;
  readonly pair: Pair | null;
  readonly focused: boolean;
  readonly deferredUi: ComponentProps<typeof Stage>['deferredUi'] &
    Pick<typeof DeferredUi, 'followFaults' | 'StageView'>;
};

/** The stage of one run. A press or a Tab into it focuses that run. */
function StageOf({ run, pair, focused, deferredUi }: StageProps): ReactNode {
  const text = useText();
  const focus = pair ? () => pair.focus(run) : undefined;
  const label = pair ? { role: 'group', 'aria-label': text('app.run', { run: run === pair.runs[0] ? 'A' : 'B' }) } : {};
  const draft = useStore(
    run.store,
    ({ branches, branch }) => branchWithAncestors(branches, branch).find(isSourceEdit)?.branch,
  );
  const besidestep = useStore((pair?.other(run) ?? run).store, ({ litStep }) => Boolean(pair && litStep));
  const { StageView } = deferredUi;
  const box = useRef<HTMLDivElement>(null);
  const height = useHeight(box, Infinity);
  const { hasPolicy = false } = run.store.getState().info;
  // The heading imports the deferred UI, which must not load before the first picture.
  const showsHead = (hasPolicy || pair !== null) && deferredUi !== placeholders;
  return (
    <div
      ref={box}
      className={classes('runstage', { named: hasPolicy || pair !== null, headed: hasPolicy, besidestep })}
      data-focused={pair !== null && focused}
      {...label}
      onPointerDownCapture={focus}
      onFocusCapture={focus}
    >
      <Stage key={draft} session={run} deferredUi={deferredUi}>
        {showsHead ? <RunHead session={run} /> : null}
      </Stage>
      <StageView session={run} stageHeight={height} />
    </div>
  );
}
