import { useEffect, useRef, useState, type ReactNode } from 'react';
import {
  cellText,
  STEP_EVENTS_MAX,
  STEP_ROWS_MAX,
  tableTexts,
  type StepTables,
} from '../../../workers/core/model/presentation/steps.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { Page } from '../shared/Page.tsx';
import { CopyButtons, StepTableView } from './StepTableView.tsx';

/** The tables at the playhead; null until they have arrived. One request is under way at a time. */
export function useStepTables({ player, simulator }: Session): StepTables | null {
  const [tables, setTables] = useState<StepTables | null>(null);
  useEffect(() => {
    let asked = '';
    let isBusy = false;
    let isFollowing = true;
    const update = async (): Promise<void> => {
      const chunk = player.chunk();
      if (isBusy || !chunk) return;
      const place = [chunk.run, chunk.branch, Math.min(player.playhead.event, STEP_EVENTS_MAX)] as const;
      if (place.join() === asked) return;
      asked = place.join();
      isBusy = true;
      // If the worker has died, the session tells the user, so the error is ignored here.
      const answer = await simulator.steps(...place).catch(() => null);
      isBusy = false;
      if (!isFollowing) return;
      if (answer) setTables(answer);
      await update();
    };
    const stop = player.onFrame(() => void update());
    void update();
    return () => {
      isFollowing = false;
      stop();
    };
  }, [player, simulator]);
  return tables;
}

/** A table that keeps its newest row in view while it grows by single steps. */
function TitledTable({ title, rows }: { readonly title: string; readonly rows: readonly string[][] }): ReactNode {
  const box = useRef<HTMLElement>(null);
  const shown = useRef(rows.length);
  useEffect(() => {
    if (rows.length === shown.current + 1) {
      box.current?.querySelector('tbody tr:last-child')?.scrollIntoView({ block: 'nearest' });
    }
    shown.current = rows.length;
  }, [rows.length]);
  return (
    <section ref={box}>
      <header>
        <h2>{title}</h2>
        <CopyButtons rows={rows} />
      </header>
      <StepTableView rows={rows} />
    </section>
  );
}

/** The protocol's tables up to the playhead, as textbooks write them. */
export function Steps({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const steps = useStepTables(session);
  const limits = { events: formatCount(STEP_EVENTS_MAX), rows: formatCount(STEP_ROWS_MAX) };
  return (
    <Page name={text('drawer.name.steps')} className="stepspage">
      {steps?.tables.map((table, at) => (
        <TitledTable key={at} title={cellText(table.title, language)} rows={tableTexts(table, language)} />
      ))}
      {steps?.tables.length === 0 ? <p className="muted">{text('steps.empty')}</p> : null}
      {steps?.isCut ? <p className="muted">{text('steps.cut', limits)}</p> : null}
    </Page>
  );
}
