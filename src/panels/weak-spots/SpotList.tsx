import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  describeLongJob,
  describeRemaining,
  listFinal,
  LONG_JOB_EVENTS,
} from '../../../workers/analysis/weak-spots/report/progress.ts';
import { failsCheck, isBroken } from '../../../workers/analysis/weak-spots/report/ranking.ts';
import { listRows } from '../../../workers/analysis/weak-spots/report/rows.ts';
import { Sentences } from '../../../workers/analysis/weak-spots/report/sentences.ts';
import type { WeakSpots } from '../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { editingOf } from '../../stage/editor/system/editing.ts';
import { hasParts, useShowsParts } from '../../stage/useIsSheet.ts';
import { designCheckOf } from './design-check.ts';
import { markParts } from './mark-parts.ts';
import { previewSpot } from './open-spot.ts';
import { SpotRow } from './SpotRow.tsx';
import { tintStage } from './tint-stage.ts';

type Props = { readonly session: Session; readonly weakSpots: WeakSpots };
type CheckProps = Pick<Props, 'weakSpots'> & { readonly expect: readonly string[] };

/** The failures that have been tried so far, and their tints on the stage. */
export function SpotList({ session, weakSpots }: Props): ReactNode {
  const { baseline, spots, total } = weakSpots;
  const language = useLanguage();
  const sentences = useMemo(() => new Sentences(baseline, language), [baseline, language]);
  const { of: scenario, expanded } = useStore(designCheckOf(session));
  const showsParts = useShowsParts(session);
  const open = spots.find(({ id }) => id === expanded);
  useEffect(() => {
    if (!showsParts) return tintStage(session.store.getState(), spots, open, language);
    const { store } = editingOf(session);
    store.setState({ marks: markParts(spots, open, sentences, language) });
    return () => store.setState({ marks: null });
  }, [session, scenario, spots, open, sentences, language, showsParts]);
  useEffect(
    () =>
      open && hasParts(session.store.getState()) ? previewSpot(session, open, sentences.failure(open)) : undefined,
    [session, open, sentences],
  );
  // Holds the rows in place under the pointer while results arrive.
  const [held, hold] = useState<readonly string[]>([]);
  const isComplete = listFinal(spots).length === total;
  const rows = listRows(spots);
  const order = [...new Set([...(isComplete ? [] : held), ...rows.map(({ id }) => id)])];
  rows.sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
  const shared = { session, sentences };
  return (
    <div className="spotlist" onPointerMove={() => hold(order)} onPointerLeave={() => hold([])}>
      <RemainingTime session={session} />
      <p className="verdict" aria-live="polite">
        {isComplete ? sentences.verdict(spots) : null}
      </p>
      {isComplete && scenario.expect?.length ? <CheckResult weakSpots={weakSpots} expect={scenario.expect} /> : null}
      <ol>
        {rows.map(({ id, worst, others }) => (
          <SpotRow key={id} {...shared} spot={worst} others={others} />
        ))}
      </ol>
      {sentences.folded(spots).map(([heading, folded]) => (
        <details key={heading.replace(/\d+/, '')}>
          <summary>{heading}</summary>
          <ol>
            {folded.map((spot) => (
              <SpotRow key={spot.id} {...shared} spot={spot} />
            ))}
          </ol>
        </details>
      ))}
      <p className="notes">{sentences.notes(spots).join(' ')}</p>
    </div>
  );
}

function RemainingTime({ session }: Pick<Props, 'session'>): ReactNode {
  const language = useLanguage();
  const { plan, task, remainingMs } = useStore(designCheckOf(session));
  if (!plan || task?.name !== 'spots') return null;
  const runs = plan.trials.length;
  return (
    <>
      {remainingMs ? <p className="notes">{describeRemaining(remainingMs, language)}</p> : null}
      {runs * plan.eventsPerTrial > LONG_JOB_EVENTS ? <p className="notes">{describeLongJob(runs, language)}</p> : null}
    </>
  );
}

function CheckResult({ weakSpots, expect }: CheckProps): ReactNode {
  const text = useText();
  const failing = weakSpots.spots.filter(failsCheck).flatMap(({ missed, violation }) => missed.concat(violation ?? []));
  const missed = [...new Set([...weakSpots.baseline.missed, ...failing])];
  const result = isBroken(weakSpots) ? 'fails' : 'passes';
  return (
    <p className="checkresult" data-verdict={result}>
      <Icon name={result === 'fails' ? 'warning' : 'check'} />
      {text(`design.check.${result}`, { expect: (missed.length > 0 ? missed : expect).join(', ') })}
    </p>
  );
}
