import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { RunOutage } from '../../../workers/core/model/headline.ts';
import { onClock, type Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Mark } from '../../../workers/service/contract.ts';
import { formatNumber, shortInstant } from '../../base/i18n/format.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { actionText, changeText } from '../../run/interventions/sentences.ts';
import { longNames } from '../../run/state/session-names.ts';
import { formatAmount } from '../charts/amounts.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import type { RunHeadline } from './useHeadlines.ts';

type Line = {
  readonly time: Nanoseconds;
  readonly kind: 'hand' | 'note' | 'outage' | 'recovery';
  readonly what: string;
  readonly event?: number;
};

/** Older lines are left out: the rail has the faults and the outages. */
const LINES_MAX = 12;

function outageLines({ from, to, groups, hasStopped }: RunOutage, text: Translate): readonly Line[] {
  // The groups of a longer list join the outage at different times.
  const what = groups.length === 1 ? text('headline.story.began-for', { groups }) : text('headline.story.began');
  const began: Line = { time: from, kind: 'outage', what };
  if (to === null) return [began];
  // An outage that ends only because its work does is no recovery.
  const end = hasStopped ? 'headline.story.stopped' : 'headline.story.ended';
  return [
    began,
    { time: to, kind: 'recovery', what: text(end, { span: formatAmount(onClock(to) - onClock(from), 'time') }) },
  ];
}

const noMarks: readonly Mark[] = [];

/** One run up to the playhead is no verdict on the design, so nothing is called "met" here. */
function ExpectationSoFar({ judged }: { readonly judged: RunHeadline['expectations'][number] }): ReactNode {
  const text = useText();
  const { text: condition, value, met, sample = { count: 0, needed: 0 } } = judged;
  const standing = value === null ? 'unknown' : !met ? 'missed' : sample.count < sample.needed ? 'too-few' : 'met';
  const shown = typeof value === 'number' ? formatNumber(value) : (value ?? '');
  return (
    <p className="expectation" data-missed={standing === 'missed'}>
      <Icon name={standing === 'met' ? 'check' : standing === 'missed' ? 'close' : 'minus'} size={12} />{' '}
      {text(`headline.${standing}`, { condition, value: shown, count: sample.count, needed: sample.needed })}
    </p>
  );
}

/** The interventions, changes of routes and leaders, and outages up to the playhead. Each line moves the playhead there. */
export function WhatHappened({ run }: { readonly run: RunHeadline }): ReactNode {
  const text = useText();
  const { session, report, event: now } = run;
  const marks = useStore(session.store, ({ index }) => index?.marks ?? noMarks);
  const names = longNames(session);
  const actions = marks.flatMap((mark): Line[] => {
    const { event, time, do: action, applied = true } = mark;
    const what = action ? actionText(action, names) : changeText(mark, names);
    return what !== null && applied && event <= now ? [{ time, event, kind: action ? 'hand' : 'note', what }] : [];
  });
  // Omit the name of a single group: it adds nothing, and may appear nowhere else on the page.
  const outages = (report?.outages ?? []).map((each) => (report!.groups.length > 1 ? each : { ...each, groups: [] }));
  const lines = [...actions, ...outages.flatMap((outage) => outageLines(outage, text))];
  const { player } = session;
  return (
    <section className="happened">
      <h2>
        <RunLabel session={session} /> {text('headline.story')}
      </h2>
      {report && lines.length === 0 ? <p className="muted">{text('headline.story.none')}</p> : null}
      <ol className="moments">
        {lines
          .toSorted((a, b) => a.time - b.time)
          .slice(-LINES_MAX)
          .map(({ time, kind, what, event }) => (
            <li key={`${kind} ${event ?? time}`}>
              <button
                type="button"
                onClick={() => (event === undefined ? player.seekTime(time) : player.seekEvent(event))}
              >
                <span className="time">{shortInstant(time)}</span>
                <i className={kind} />
                <span className="what">{what}</span>
              </button>
            </li>
          ))}
      </ol>
      {run.expectations.map((judged) => (
        <ExpectationSoFar key={judged.text} judged={judged} />
      ))}
    </section>
  );
}
