import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  askQuestion,
  AvailabilitySentences,
  availabilityWords,
  findGoal,
  writeGoal,
} from '../../../../workers/analysis/availability/report/sentences.ts';
import { parseExpectation } from '../../../../workers/core/model/expectation.ts';
import { readBareNumber, readQuantity } from '../../../../workers/core/model/quantity.ts';
import { itemsUnder } from '../../../../workers/core/model/stated-failures.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { AvailabilityReport } from '../../../../workers/service/contract.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import type { Session } from '../../../run/state/types.ts';
import { withValue } from '../../../stage/editor/system/document.ts';
import { editingOf } from '../../../stage/editor/system/editing.ts';
import { FailureTable } from './FailureTable.tsx';
import { withFix, withTimes } from './rows.ts';
import { availabilityOf, findAvailability, type AvailabilityState } from './search.ts';
import './availability.css';

type Props = { readonly session: Session };

/** The figures so far. They are shown once each failure has had a trial. */
function readSoFar({ report, progress }: Partial<AvailabilityState>) {
  const result = report?.result ?? progress?.result;
  const all = result?.groups[0]!.failures.map(({ index }) => index) ?? [];
  const measured = report ? all : (progress?.measured ?? []);
  const hasOutage = result?.gaps.some(({ kind }) => kind === 'outage');
  return { result, measured: hasOutage ? [] : measured, isWhole: measured.length === all.length };
}

/** The share of the requests that are on time, what each failure costs, and the change that reaches the goal. */
export function AvailabilityPanel({ session }: Props): ReactNode {
  const [text, language, editing] = [useText(), useLanguage(), editingOf(session)];
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const form = useStore(editing.store, (state) => state.form);
  const { document } = scenario.source!;
  const hasFailures = itemsUnder(document, 'failures').length > 0;
  const known = useStore(availabilityOf(session));
  const state: Partial<AvailabilityState> = known.of === scenario ? known : {};
  const { report, problem } = state;
  const section = useRef<HTMLElement>(null);
  useEffect(() => section.current?.focus(), []);
  useEffect(() => {
    if (hasFailures) void findAvailability(session);
    return () => availabilityOf(session).getState().task?.stop();
  }, [session, scenario, hasFailures]);
  const { result, measured, isWhole } = readSoFar(state);
  const sentences = result && isWhole ? new AvailabilitySentences(result, document, language) : null;
  return (
    <section
      ref={section}
      className="availability"
      aria-label={text('failures.region')}
      aria-busy={!!state.task}
      tabIndex={-1}
    >
      <header>
        <h2>{askQuestion(document, language)}</h2>
        <IconButton
          icon="close"
          name={text('failures.close')}
          onClick={() => session.store.setState({ showsAvailability: false })}
        />
      </header>
      <div>
        <div className="summary">
          <Goal key={findGoal(document)} session={session} document={document} />
          <div aria-live="polite">
            {problem ? <p role="alert">{text(runtimeKey(problem.key), problem.args)}</p> : null}
            {hasFailures ? null : <p>{text('failures.how')}</p>}
            {sentences ? <Figure sentences={sentences} /> : null}
          </div>
        </div>
        {hasFailures && !report && !problem ? <Searching session={session} state={state} /> : null}
        {form ? (
          <FailureTable
            // The form arrives later, and skips a version that is undone meanwhile.
            form={{ ...form, document }}
            figure={result?.groups[0]}
            measured={measured}
            onChange={(id, times) => editing.change((_document, now) => withTimes(now, id, times))}
          />
        ) : null}
        {(sentences ? [...sentences.groups, sentences.method] : []).map((sentence) => (
          <p key={sentence} className="notes">
            {sentence}
          </p>
        ))}
      </div>
      {report && sentences?.isMet !== true ? (
        <footer>
          <Fix session={session} state={state} report={report} document={document} />
        </footer>
      ) : null}
    </section>
  );
}

function Figure({ sentences }: { readonly sentences: AvailabilitySentences }): ReactNode {
  return (
    <>
      <p className="figure">
        <strong data-met={sentences.isMet}>{sentences.share()}</strong> {sentences.interval()}
      </p>
      <p>{sentences.minutes}</p>
      {sentences.doubts.map((sentence) => (
        <p key={sentence} className="notes">
          {sentence}
        </p>
      ))}
    </>
  );
}

function Searching({
  session,
  state: { task, progress, report },
}: Props & { readonly state: Partial<AvailabilityState> }): ReactNode {
  const text = useText();
  const { done, total } = (!report && progress) || {};
  const name = report
    ? text('design.searching.fixes')
    : total
      ? text('design.tried', { done: done!, total })
      : text('design.settling');
  return (
    <div className="searching">
      {name}
      <progress max={total} value={done} aria-label={name} />
      <button type="button" className="btn ghost" onClick={task ? task.stop : () => void findAvailability(session)}>
        {text(task ? 'design.stop' : 'design.go-on')}
      </button>
    </div>
  );
}

function Goal({ session, document }: Props & { readonly document: JsonObject }): ReactNode {
  const [text, goal] = [useText(), findGoal(document)];
  const [isWrong, setWrong] = useState(false);
  const commit = ({ value }: HTMLInputElement): void => {
    const share =
      value.trim() === '' ? null : readQuantity(readBareNumber(value) === null ? value : `${value}%`, 'share');
    const isValid = value.trim() === '' || (share !== null && share > 0 && share <= 1);
    setWrong(!isValid);
    if (!isValid || share === goal) return;
    editingOf(session).change((before) => {
      const others = itemsUnder(before, 'expect').filter(
        (each) => typeof each !== 'string' || parseExpectation(each)?.name !== 'availability',
      );
      const expect = share === null ? others : [...others, `availability >= ${writeGoal(share)}`];
      return withValue(before, ['expect'], expect.length > 0 ? expect : undefined);
    });
  };
  return (
    <label className="goal">
      {text('failures.goal')}
      <input
        defaultValue={goal === null ? '' : writeGoal(goal)}
        placeholder="?"
        aria-invalid={isWrong}
        onBlur={({ target }) => commit(target)}
        onKeyDown={({ key, currentTarget }) => key === 'Enter' && commit(currentTarget)}
      />
      {isWrong ? <span role="alert">{text('failures.goal.wrong')}</span> : null}
    </label>
  );
}

type FixProps = Props & {
  readonly state: Partial<AvailabilityState>;
  readonly report: AvailabilityReport;
  readonly document: JsonObject;
};

function Fix({ session, state, report: { result, fixes }, document }: FixProps): ReactNode {
  const [text, language] = [useText(), useLanguage()];
  const words = availabilityWords(language);
  if (!fixes && state.task) {
    return (
      <>
        <Searching session={session} state={state} />
        <p className="notes">{state.trying?.[language]}</p>
      </>
    );
  }
  if (!fixes) {
    return (
      <button type="button" className="btn" onClick={() => void findAvailability(session, true)}>
        {text('failures.fix')}
      </button>
    );
  }
  const [best] = fixes;
  if (!best) return <p>{words('availability.fix.none')}</p>;
  const after = new AvailabilitySentences(best.result, document, language);
  return (
    <>
      <h3>{words(after.isMet ? 'availability.fix.enough' : 'availability.fix.best')}</h3>
      <div className="fix">
        {best.note[language] ? (
          <details>
            <summary>{best.title[language]}</summary>
            {best.note[language]}
          </details>
        ) : (
          <p>{best.title[language]}</p>
        )}
        <strong>{after.sharesAfter(result)}</strong>
        <button
          type="button"
          className="btn primary"
          onClick={({ currentTarget, detail }) => {
            currentTarget.closest('section')?.focus();
            // A double click makes one edit.
            if (detail < 2) editingOf(session).change((now) => withFix(now, document, best.scenario.source!.document));
          }}
        >
          {text('design.apply')}
        </button>
      </div>
    </>
  );
}
