import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Allowance } from '../../../workers/core/model/scenario.ts';
import { violationText, invariantText } from '../../run/checks/violations.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { hasText, useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import type { RunDialogProps } from '../../run/state/types.ts';
import { explore, unexplored, type ExploreState } from './explorer.ts';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { useSearch } from './search.ts';
import { CountField, SearchForm } from './SearchForm.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { option } from '../../base/ui/option.tsx';
import type { OpenRequest } from '../../../workers/service/contract.ts';
import { readCount } from '../../../workers/core/model/quantity.ts';

/** The form's values. */
type Asked = { readonly most: string; readonly allowance: Allowance };

/** A million states of a small cluster take some 300 MB. */
const STATES_MAX = 1_000_000;

const faults = ['losses', 'duplicates', 'crashes'] as const;
const counts = [0, 1, 2, 3] as const;

/** Visits every state that the scenario can reach, and opens the shortest run that violates a check. */
export function ExploreDialog({ session, close }: RunDialogProps): ReactNode {
  const text = useText();
  const { scenario } = useStore(session.store, (state) => state.info);
  const [asked, setAsked] = useState<Asked>({
    most: '200000',
    allowance: { losses: 0, duplicates: 0, crashes: 0, ...scenario.allows },
  });
  const { state, start, stop, clear } = useSearch<ExploreState>();
  const most = readCount(asked.most);
  const protocols = [...new Set(scenario.processes.map(({ protocol }) => protocol))];
  const begin = (subject: OpenRequest): void => {
    const request = { ...subject, allowance: asked.allowance };
    start(unexplored, (pool, report) =>
      pool.run(async (simulator) => {
        await explore({ simulator, request, most: most ?? 1, now: () => performance.now(), report });
        // The worker holds every state, so it is not kept.
        pool.close();
      }),
    );
  };
  return (
    <Dialog title={text('explore.title')} close={close}>
      <p className="muted">{text('explore.what')}</p>
      <p className="muted">{text('explore.limits')}</p>
      {protocols.length > 1 ? <p role="alert">{text('explore.several', { protocols })}</p> : null}
      <SearchForm
        session={session}
        close={close}
        fields={<Form asked={asked} change={setAsked} />}
        state={state}
        canStart={protocols.length === 1 && most !== null && most >= 1 && most <= STATES_MAX}
        start={begin}
        stop={stop}
        clear={clear}
      >
        {state ? <Progress state={state} most={most ?? 1} /> : null}
      </SearchForm>
    </Dialog>
  );
}

function Form({ asked, change }: { readonly asked: Asked; readonly change: (asked: Asked) => void }): ReactNode {
  const text = useText();
  return (
    <div className="huntseeds">
      {faults.map((fault) => (
        <label key={fault} className="pick">
          {text(`explore.${fault}`)}
          <select
            value={asked.allowance[fault]}
            onChange={({ target: { value } }) =>
              change({ ...asked, allowance: { ...asked.allowance, [fault]: value === 'any' ? value : Number(value) } })
            }
          >
            {counts.map((count) => option(count))}
            {fault === 'duplicates' ? <option value="any">{text('explore.any')}</option> : null}
          </select>
        </label>
      ))}
      <CountField
        label={text('explore.most', { most: formatCount(STATES_MAX) })}
        value={asked.most}
        change={(most) => change({ ...asked, most })}
      />
    </div>
  );
}

function Progress({ state, most }: { readonly state: ExploreState; readonly most: number }): ReactNode {
  const text = useText();
  const { explored, statesPerSecond, problem } = state;
  if (problem) return <ProblemLine problem={problem} />;
  const { states, transitions, depth } = explored ?? { states: 0, transitions: 0, depth: 0 };
  const isDone = explored !== null && (!explored.gaps.includes('limit') || explored.violations.length > 0);
  return (
    <>
      <div className="huntprogress">
        <progress max={most} value={isDone ? most : states} aria-label={text('explore.progress')} />
        <output>
          {text('explore.done', {
            states: formatCount(states),
            transitions: formatCount(transitions),
            depth,
            rate: formatCount(Math.round(statesPerSecond)),
          })}{' '}
          <Verdict state={state} />
        </output>
      </div>
      <Properties state={state} />
      <Found state={state} />
    </>
  );
}

/** The verdict when no check was violated. */
function Verdict({ state: { phase, explored } }: { readonly state: ExploreState }): ReactNode {
  const text = useText();
  if (phase !== 'over' || !explored || explored.violations.length > 0) return null;
  if (explored.always.length + explored.eventually.length === 0) return text('explore.unchecked');
  // The deepest level is only partly explored.
  const gaps = explored.gaps.map((gap) => text(`explore.gap.${gap}`, { depth: explored.depth - 1 }));
  return explored.complete ? text('explore.complete') : gaps.join(' ');
}

/**
 * Lists the checks that were evaluated (those that need a run's history are not), and which notes with a text
 * `KEY.reached` were reached.
 */
function Properties({ state: { phase, explored } }: { readonly state: ExploreState }): ReactNode {
  const text = useText();
  if (phase !== 'over' || !explored || explored.violations.length > 0) return null;
  const reached = Object.entries(explored.first).filter(([note]) => hasText(`${note}.reached`));
  return (
    <ul className="huntproperties">
      {(['always', 'eventually'] as const).map((sense) =>
        explored[sense].map((name) => (
          <li key={name}>
            <b>{text(`explore.${sense}`)}</b>
            {invariantText(name, text)}
          </li>
        )),
      )}
      {Object.entries(explored.sometimes).map(([name, depth]) => (
        <li key={name}>
          <b>{text('explore.sometimes')}</b>
          {text(depth === null ? 'explore.never' : 'explore.first', { what: invariantText(name, text), depth })}
        </li>
      ))}
      {reached.map(([note, depth]) => (
        <li key={note}>
          <b>{text('explore.sometimes')}</b>
          {text('explore.first', { what: text(runtimeKey(`${note}.reached`)), depth })}
        </li>
      ))}
    </ul>
  );
}

function Found({ state: { phase, explored, found } }: { readonly state: ExploreState }): ReactNode {
  const text = useText();
  const violation = explored?.violations[0];
  if (!violation) return null;
  return (
    <div className="huntfound">
      <p>
        <b>{text('explore.found', { count: violation.depth })}</b>
      </p>
      <p>{violationText(violation.invariant, text)}</p>
      {violation.args['reason'] ? <p>{String(violation.args['reason'])}</p> : null}
      {phase === 'over' ? <p className="muted">{text(found ? 'explore.told' : 'explore.untold')}</p> : null}
    </div>
  );
}
