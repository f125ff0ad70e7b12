import { use, useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { hasOngoingWork } from '../../../workers/core/model/headline.ts';
import { listEndpoints } from '../../../workers/core/model/recorded.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { OpenMenuContext } from '../../base/ui/open-menu.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { hasParts } from '../../stage/useIsSheet.ts';
import { designCheckOf, forgetOtherDesign, forgetOtherRun, inTurn } from './design-check.ts';
import { changesInstances } from '../../../workers/core/model/members.ts';
import { findBranch } from '../../run/state/branches.ts';
import './weak-spots.css';

type Props = { readonly session: Session };

const SpotList = lazyComponent(() => import('./SpotList.tsx'), 'SpotList');
const AvailabilityPanel = lazyComponent(() => import('./availability/AvailabilityPanel.tsx'), 'AvailabilityPanel');
const CapacitySentence = lazyComponent(() => import('./CapacitySentence.tsx'), 'CapacitySentence');
const loadSearches = () => importWithRetry(() => import('./searches.ts'));

export function offersWeakSpots({ info, lesson }: SessionState): boolean {
  return !lesson && !info.fixed && info.subject !== undefined && hasOngoingWork(info.subject);
}

export function findOpenList(state: SessionState): 'weak-spots' | 'availability' | null {
  return state.showsWeakSpots ? 'weak-spots' : state.showsAvailability && hasParts(state) ? 'availability' : null;
}

/** The questions about a whole design, and its weak spots or its availability. */
export function DesignCard({ session }: Props): ReactNode {
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const open = useStore(session.store, findOpenList);
  useEffect(() => (open ? closeOnAction(session) : undefined), [session, open]);
  useEffect(() => forgetOtherDesign(session, scenario), [session, scenario]);
  useEffect(() => () => designCheckOf(session).getState().task?.stop(), [session]);
  return (
    <div className={classes('designcard', { open: open !== null })}>
      {open === 'weak-spots' ? <WeakSpots session={session} /> : null}
      {open === 'availability' ? <AvailabilityPanel session={session} /> : null}
      <Questions session={session} open={open} />
    </div>
  );
}

/** The list would hide the effect and the answer of a user's action. After an edit of the design, it ranks again. */
function closeOnAction(session: Session): () => void {
  return session.store.subscribe(({ branches }, before) => {
    const isAction = branches.length > before.branches.length && branches.at(-1)!.edit?.kind !== 'draw';
    if (isAction && designCheckOf(session).getState().opened !== 'pending') closeList(session);
  });
}

function closeList(session: Session): void {
  const { task } = designCheckOf(session).getState();
  if (task?.name === 'spots') task.stop();
  session.store.setState({ showsWeakSpots: false, showsAvailability: false });
}

function WeakSpots({ session }: Props): ReactNode {
  const text = useText();
  const { of: scenario, weakSpots, task } = useStore(designCheckOf(session));
  const section = useRef<HTMLElement>(null);
  useEffect(() => section.current?.focus(), []);
  useEffect(() => {
    forgetOtherRun(session);
    const { start, task: running } = designCheckOf(session).getState();
    // Return to the branch that the list is about, without the failure that was opened from the list.
    if (start) {
      void inTurn(session, () =>
        session.store.getState().previewedFailure ? undefined : session.switchBranch(start.branch),
      );
    }
    session.player.pause();
    if (running?.name !== 'spots') void loadSearches().then(async ({ findWeakSpots }) => findWeakSpots(session));
  }, [session, scenario]);
  const [done, total] = [weakSpots?.spots.filter((spot) => !spot.isPreliminary).length ?? 0, weakSpots?.total];
  const isRunning = task?.name === 'spots';
  const goOn = (): void => void loadSearches().then(async ({ findWeakSpots }) => findWeakSpots(session));
  return (
    <section ref={section} aria-label={text('design.spots')} aria-busy={isRunning} tabIndex={-1}>
      <header>
        <h2>{text('design.question')}</h2>
        <IconButton icon="close" name={text('design.close')} onClick={() => closeList(session)} />
      </header>
      {isRunning || (total !== undefined && done < total) ? (
        <div className="searching">
          {total === undefined ? text('design.settling') : text('design.tried', { done, total })}
          <progress max={total} value={total && done} aria-label={text('design.spots')} />
          <button type="button" className="btn ghost" onClick={isRunning ? task.stop : goOn}>
            {text(isRunning ? 'design.stop' : 'design.go-on')}
          </button>
        </div>
      ) : null}
      {weakSpots ? <SpotList session={session} weakSpots={weakSpots} /> : null}
    </section>
  );
}

function Questions({ session, open }: Props & { readonly open: ReturnType<typeof findOpenList> }): ReactNode {
  const [text, language] = [useText(), useLanguage()];
  const openMenu = use(OpenMenuContext);
  const isSystem = useStore(session.store, hasParts);
  const { of: scenario, capacity, estimate, task, problem } = useStore(designCheckOf(session));
  const differs = useStore(session.store, ({ branches, branch, info }) =>
    findBranch(branches, branch)?.interventions.some((each) => changesInstances(each.do, info.scenario)),
  );
  const showList = (): void => session.store.setState({ showsWeakSpots: true });
  const showAvailability = (): void => {
    closeList(session);
    session.store.setState({ showsAvailability: true });
  };
  // A model that was fitted to a recording has a dialog for its assumptions.
  const askCapacity = (): void =>
    listEndpoints(scenario.source?.document).length > 0
      ? openMenu('limit')
      : void loadSearches().then(async ({ findCapacity }) => findCapacity(session));
  const save = async (): Promise<void> => {
    await (await loadSearches()).saveReport(session, language);
  };
  return (
    <div className="questions">
      {differs ? <p className="hint">{text('design.as-written')}</p> : null}
      <p aria-live="polite">
        {problem ? text(runtimeKey(problem.key), problem.args) : null}
        {capacity ? <CapacitySentence capacity={capacity} /> : null}
        {task?.name === 'capacity' && estimate ? text('design.estimate', { rate: estimate }) : null}
      </p>
      {task && task.name !== 'spots' ? (
        <div className="searching">
          {text(`design.searching.${task.name}`)}
          <progress aria-label={text(`design.searching.${task.name}`)} />
          <button type="button" className="btn ghost" onClick={task.stop}>
            {text('design.stop')}
          </button>
        </div>
      ) : null}
      {isSystem && open !== 'availability' ? (
        <button type="button" className="btn" onClick={showAvailability}>
          {text('failures.ask')}
        </button>
      ) : null}
      {isSystem && open !== 'availability' ? (
        <button type="button" className="btn" onClick={askCapacity}>
          {text('design.capacity')}
        </button>
      ) : null}
      {open === 'weak-spots' ? null : (
        <button type="button" className="btn" onClick={showList}>
          {text('design.find')}
        </button>
      )}
      <button type="button" className={classes('btn', { primary: open !== null })} onClick={() => void save()}>
        {text('design.save')}
      </button>
    </div>
  );
}
