import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { showsAnswer } from '../../run/key-steps/stops.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { showsDetails } from '../../run/state/details.ts';
import type { Session } from '../../run/state/types.ts';
import { useInEachRun } from '../charts/useInEachRun.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import { answerFigures } from './answer-figures.ts';
import { Curves } from './Curves.tsx';
import { describeSample, periodName, type Figure } from './figures.ts';
import { resultFigures } from './result-figures.ts';
import { describeState, stateIcons } from './state.ts';
import { useHeadlines, type RunHeadline } from './useHeadlines.ts';
import { Values } from './Values.tsx';
import './headline.css';

/** The strip under the bar. A figure opens its chart and formula in the drawer; the state opens "What happened". */
export function LiveMetrics({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { subject, figures, runs, end } = useHeadlines(session);
  const readings = runs.flatMap(({ history, now }) => (now ? [...history, now] : history));
  const ofResult = subject && resultFigures(subject, readings, text, sessionNames(session));
  const answer = runs.find(({ answered }) => answered)?.answered?.answer;
  const isAtAnswer = useInEachRun(runs, showsAnswer).every(Boolean);
  const ofAnswer = answer ? answerFigures(answer, isAtAnswer, text) : [];
  // A finite job has no window. The answer's figures replace its own.
  const shown = ofResult ? (ofAnswer.length > 0 ? ofAnswer : ofResult) : figures.filter(({ id }) => id !== 'key');
  const present = runs.flatMap(({ now }) => now ?? []);
  const failure = useStore(session.store, (state) => state.previewedFailure)?.titleAt(session.player.playhead.time);
  const only = runs.length === 1 ? runs[0]! : null;
  const look = only?.report ? describeState(only.report, only.hasErrors, text).look : undefined;
  return (
    <section className="livemetrics" aria-label={text('headline.title')} data-runs={runs.length} data-failure={failure}>
      {shown.map((figure) => (
        <Cell key={figure.id} session={session} id={figure.id} title={tooltipOf(figure)}>
          <span className="figurename">{figure.name} </span>
          {runs.map((run) => (
            <Values key={run.letter} figure={figure} run={run} />
          ))}
          {only?.now && figure.detail ? <small className="statedetail">{figure.detail}</small> : null}
          {figure.series.length > 0 ? <Curves series={figure.series.slice(-1)} runs={runs} end={end} /> : null}
        </Cell>
      ))}
      {subject && !ofResult ? (
        <Cell session={session} id="state" state={look} title={text('headline.open-story')}>
          <span className="figurename">
            <span className="unseen">{text('headline.state')} </span>
            {failure ? text('headline.while', { failure }) : periodName(subject, text)}{' '}
          </span>
          {subject.unit === 'packets' ? null : runs.map((run) => <State key={run.letter} run={run} />)}
          <small className="statedetail">{describeSample(subject, present, text)}</small>
        </Cell>
      ) : null}
    </section>
  );
}

function tooltipOf({ name, period, definition }: Figure): string {
  return [name, period, definition].filter(Boolean).join('\n');
}

type CellProps = {
  readonly session: Session;
  readonly id: string;
  readonly state?: string | undefined;
  readonly title: string;
  readonly children: ReactNode;
};

/** A click leads to the figure's chart. The keyboard gets there by "Details", and so has no stops here before. */
function Cell({ session: { store }, id, state, title, children }: CellProps): ReactNode {
  const isDetailed = useStore(store, showsDetails);
  const props = { 'data-figure': id, 'data-state': state, title, children };
  const open = (): void => store.setState({ drawer: 'metrics', figure: { id } });
  return isDetailed ? (
    <button type="button" onClick={open} {...props} />
  ) : (
    <div role="presentation" onClick={open} {...props} />
  );
}

function State({ run }: { readonly run: RunHeadline }): ReactNode {
  const text = useText();
  const { report, letter, session } = run;
  if (!report) return null;
  const { look, words } = describeState(report, run.hasErrors, text);
  return (
    <span className="figurevalues" data-run={letter} data-state={look}>
      <RunLabel session={session} />
      <Icon name={stateIcons[look]} /> <b>{words}</b>{' '}
    </span>
  );
}
