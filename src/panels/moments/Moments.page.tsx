import { useCallback, useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { TapeIndex } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { actionText, type Sentence } from '../../run/interventions/sentences.ts';
import { brokenLine } from '../../run/checks/violations.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText, useTranslated } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Session } from '../../run/state/types.ts';
import { Page } from '../shared/Page.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import type { DrawerPageEntry } from '../shared/drawer-pages.ts';

/** A key moment: an important note, an intervention or a violation. */
type Item = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly kind: 'note' | 'hand' | 'wrong';
  readonly line: Sentence | null;
  readonly action: string;
};

/** The run's key moments so far, as sentences. A click seeks to a moment. */
export function Moments({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const index = useStore(session.store, (state) => state.index);
  const hidden = useStore(session.store, (state) => state.hidden);
  const items = useTranslated(
    useCallback(() => (index ? itemsOf(index, session, hidden) : []), [index, session, hidden]),
  );
  const now = useFrame(session)?.playhead.event ?? -1;
  const current = items.findLastIndex(({ event }) => event <= now);
  const shown = useRef<HTMLLIElement>(null);
  // The list follows the playhead. Newer browsers return a promise here, which an effect must not return.
  useEffect(() => {
    shown.current?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <Page name={text('drawer.moments.region')}>
      {items.length === 0 ? <p className="empty">{text('drawer.moments.none')}</p> : null}
      <ol className="moments">
        {items.map(({ event, time, kind, line, action }, at) => (
          <li key={`${kind} ${event}`} ref={at === current ? shown : null}>
            <button
              type="button"
              className={event > now ? 'future' : ''}
              aria-current={at === current ? 'step' : undefined}
              onClick={() => session.player.seekEvent(event)}
            >
              <span className="time">{(time / 1e9).toFixed(3)}</span>
              <i className={kind}>{kind === 'wrong' ? <Icon name="close" size={11} /> : null}</i>
              <span className="what">{line ? <Text id={line.key} args={line.args} /> : action}</span>
            </button>
          </li>
        ))}
      </ol>
    </Page>
  );
}

function itemsOf(
  { moments, marks, violations }: TapeIndex,
  session: Session,
  hidden: readonly string[] = [],
): readonly Item[] {
  const names = sessionNames(session);
  const shown = moments.filter(({ process }) => process === null || !hidden.includes(process));
  const notes = shown.map(({ event, time, node, key, args }): Item => ({
    event,
    time,
    kind: 'note',
    line: { key: runtimeKey(`${key}.sentence`), args: { node, ...args } },
    action: '',
  }));
  const actions = marks.flatMap(({ event, time, applied, do: action }): Item[] =>
    action && applied ? [{ event, time, kind: 'hand', line: null, action: actionText(action, names) }] : [],
  );
  const broken = violations.map((violation): Item => ({
    event: violation.event,
    time: violation.time,
    kind: 'wrong',
    line: brokenLine(violation),
    action: '',
  }));
  return [...notes, ...actions, ...broken].toSorted((a, b) => a.event - b.event);
}

export const drawerPage: DrawerPageEntry = { id: 'moments', tab: 'timeline', order: 100, Body: Moments };
