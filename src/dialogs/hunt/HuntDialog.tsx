import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Counterexample, HuntRequest, OpenRequest } from '../../../workers/service/contract.ts';
import { faultKinds, usualFaults, type FaultKind } from '../../../workers/core/model/fault.ts';
import { invariantText, violationText } from '../../run/checks/violations.ts';
import { formatCount, formatInstant } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import type { Session, RunDialogProps } from '../../run/state/types.ts';
import { initialHuntState, hunt, type HuntState } from './hunter.ts';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { useSearch } from './search.ts';
import { CountField, SearchForm } from './SearchForm.tsx';
import { Story } from './Story.tsx';
import { readCount } from '../../../workers/core/model/quantity.ts';

/** The form's values. */
type Asked = { readonly first: string; readonly count: string; readonly faults: readonly FaultKind[] };

const COUNT_MAX = 100_000;

/** Tries many seeds of the scenario with random faults, and opens the tape of the first that fails. */
export function HuntDialog({ session, close }: RunDialogProps): ReactNode {
  const text = useText();
  const { scenario } = useStore(session.store, (state) => state.info);
  const usual = usualFaults(scenario.processes.map(({ protocol }) => appearanceOf(protocol) ?? {}));
  const [asked, setAsked] = useState<Asked>({ first: '1', count: '200', faults: usual });
  const [total, setTotal] = useState(0);
  const { state, start, stop, clear } = useSearch<HuntState>();
  const begin = (subject: OpenRequest): void => {
    const request: HuntRequest = { ...subject, faults: asked.faults };
    const [first, count] = [readCount(asked.first) ?? 1, readCount(asked.count) ?? 1];
    setTotal(count);
    start(initialHuntState, (pool, report) =>
      hunt({ pool, request, first, count, now: () => performance.now(), report }),
    );
  };
  return (
    <Dialog title={text('hunt.title')} close={close}>
      <p className="muted">{text('hunt.what')}</p>
      <SearchForm
        session={session}
        close={close}
        fields={<Form asked={asked} change={setAsked} />}
        state={state}
        canStart={isValid(asked)}
        start={begin}
        stop={stop}
        clear={clear}
      >
        {state ? <Progress state={state} total={total} /> : null}
        {state ? <Sought session={session} reached={state.reached} /> : null}
        {state?.found && state.failure ? <Found state={state} found={state.found} /> : null}
        {state?.found?.story ? <Story story={state.found.story} /> : null}
      </SearchForm>
    </Dialog>
  );
}

function isValid({ first, count }: Asked): boolean {
  const seeds = readCount(count);
  return readCount(first) !== null && seeds !== null && seeds >= 1 && seeds <= COUNT_MAX;
}

function Form({ asked, change }: { readonly asked: Asked; readonly change: (asked: Asked) => void }): ReactNode {
  const text = useText();
  const { faults } = asked;
  const turn = (kind: FaultKind): void =>
    change({ ...asked, faults: faultKinds.filter((other) => faults.includes(other) !== (other === kind)) });
  return (
    <>
      <div className="huntseeds">
        <CountField label={text('hunt.seeds')} value={asked.count} change={(count) => change({ ...asked, count })} />
        <CountField label={text('hunt.first')} value={asked.first} change={(first) => change({ ...asked, first })} />
      </div>
      <fieldset className="plain faults">
        <legend>{text('hunt.faults')}</legend>
        {faultKinds.map((kind) => (
          <label key={kind} className="fault">
            <input type="checkbox" checked={faults.includes(kind)} onChange={() => turn(kind)} />
            <span>{text(`hunt.fault.${kind}`)}</span>
          </label>
        ))}
      </fieldset>
    </>
  );
}

function Progress({ state, total }: { readonly state: HuntState; readonly total: number }): ReactNode {
  const text = useText();
  const { phase, done, seedsPerSecond, failure, unknown, halted, halt, problem } = state;
  const args = {
    done: formatCount(done),
    total: formatCount(total),
    rate: seedsPerSecond < 10 ? seedsPerSecond.toFixed(1) : formatCount(Math.round(seedsPerSecond)),
  };
  return (
    <div className="huntprogress">
      <progress max={total} value={failure ? total : done} aria-label={text('hunt.progress')} />
      <output>
        {text('hunt.done', args)}{' '}
        {phase === 'over' && !failure && !problem && unknown + halted === 0 ? text('hunt.nothing') : ''}
        {unknown > 0 ? ` ${text('hunt.unknown', { count: unknown })}` : ''}
        {halted > 0 ? ` ${text('hunt.halted', { count: halted })}` : ''}
      </output>
      {(problem ?? halt) ? <ProblemLine problem={(problem ?? halt)!} /> : null}
    </div>
  );
}

/** Whether the hunt has reached the cases that the algorithm calls interesting. */
function Sought({ session, reached }: { readonly session: Session; readonly reached: readonly string[] }): ReactNode {
  const text = useText();
  const sought = useStore(session.store, (state) => state.index)?.invariants.filter((check) => check.isSometimes) ?? [];
  if (sought.length === 0) return null;
  return (
    <ul className="huntproperties">
      {sought.map(({ name }) => (
        <li key={name}>
          <b>{text('explore.sometimes')}</b>
          {text(reached.includes(name) ? 'hunt.reached' : 'explore.never', { what: invariantText(name, text) })}
        </li>
      ))}
    </ul>
  );
}

/** The counterexample, and how far it has been shrunk. */
function Found({ state, found }: { readonly state: HuntState; readonly found: Counterexample }): ReactNode {
  const text = useText();
  const { failure, phase } = state;
  if (!failure) return null;
  const { interventions, events, scenario } = found.recording;
  const own = scenario.interventions.length;
  return (
    <div className="huntfound">
      <p>
        <b>{text('hunt.found', { seed: failure.seed, time: formatInstant(found.time) })}</b>
      </p>
      <p>{violationText(failure.invariant, text)}</p>
      {found.args?.['reason'] ? <p>{String(found.args['reason'])}</p> : null}
      <output className="muted">
        {text('hunt.size', { count: interventions.length - own, events: formatCount(events) })}{' '}
        {phase === 'shrinking' ? text('hunt.shrinking') : ''}
      </output>
    </div>
  );
}
