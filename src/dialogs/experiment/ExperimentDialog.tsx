import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { labelValue } from '../../../workers/analysis/sweep/report/limit/setting.ts';
import { usualExpectations } from '../../../workers/analysis/sweep/report/limit/verdict.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { OpenRequest, Problem, Variable } from '../../../workers/service/contract.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import type { Session } from '../../run/state/types.ts';
import {
  experimentAddress,
  experiments,
  restoreExperiment,
  SEEDS_USUAL,
  startExperiment,
  startLimitSearch,
  stopExperiment,
  type Asked,
  type Experiment,
} from './experiment.ts';
import { ExperimentFields } from './ExperimentFields.tsx';
import { PredictionDialog } from './prediction/PredictionDialog.tsx';
import { Results } from './Results.tsx';
import { isAboutOpenDesign } from './same-design.ts';
import '../open/open.css';
import './experiment.css';

type Props = {
  readonly session: Session;
  readonly open: (request: OpenRequest) => void;
  readonly close: () => void;
  /** For a scenario fitted to a recording: starts the search for its highest load at once. */
  readonly predicts?: boolean;
};

export function ExperimentDialog(props: Props): ReactNode {
  return props.predicts ? <PredictionDialog {...props} /> : <SweepDialog {...props} />;
}

/** Varies one or two settings of the scenario over several seeds, and draws the curves. */
function SweepDialog({ session, open, close }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { scenario } = useStore(session.store, (state) => state.info);
  const latest = useStore(experiments, (all) => all.get(experimentAddress()));
  const experiment = latest && isAboutOpenDesign(latest, session) ? latest : undefined;
  const [variables, setVariables] = useState<readonly Variable[] | null>(null);
  useEffect(() => {
    session.player.pause();
    // The form starts with the stored experiment's settings.
    const restored = restoreExperiment(experimentAddress(), session.store.getState().info);
    void Promise.all([session.simulator.variables({ scenario }), restored]).then(([found]) => setVariables(found));
    return stopExperiment;
  }, [session, scenario]);
  const openRun = (request: OpenRequest): void => {
    close();
    open(request);
  };
  return (
    <Dialog
      title={text('experiment.title', { scenario: scenario.text[language].title })}
      close={close}
      className="experiment"
    >
      <div className="experimentparts">
        {variables ? (
          <Form
            session={session}
            scenario={scenario}
            variables={variables}
            experiment={experiment}
            askedBefore={latest?.asked}
          />
        ) : (
          <div />
        )}
        {experiment ? (
          <Results experiment={experiment} open={openRun} scrollsIntoView />
        ) : (
          <p className="experimentempty">{text(latest ? 'experiment.other-design' : 'experiment.empty')}</p>
        )}
      </div>
    </Dialog>
  );
}

/** The setting varied by default: the load, or else a rate, or else link latency, which matters in every scenario. */
function firstAsked(variables: readonly Variable[]): Asked {
  const named = (name: string) => variables.find(({ parameter }) => parameter.name === name);
  const rate = variables.find(({ parameter }) => parameter.unit === 'rate');
  const { parameter, suggested } = named('load') ?? rate ?? named('scale') ?? named('links.latency') ?? variables[0]!;
  return { vary: [{ name: parameter.name, values: suggested }], seeds: SEEDS_USUAL, until: '', warmUp: '10%' };
}

type FormProps = {
  readonly session: Session;
  readonly scenario: Scenario;
  readonly variables: readonly Variable[];
  readonly experiment: Experiment | undefined;
  readonly askedBefore: Asked | undefined;
};

function Form({ session, scenario, variables, experiment, askedBefore }: FormProps): ReactNode {
  const text = useText();
  const [asked, setAsked] = useState(() => {
    const isKnown = (name: string): boolean => variables.some(({ parameter }) => parameter.name === name);
    return askedBefore?.vary.every(({ name }) => isKnown(name)) ? askedBefore : firstAsked(variables);
  });
  const [refused, refuse] = useState<Problem | null>(null);
  const isRunning = experiment?.isRunning === true;
  const [expected, setExpected] = useState((scenario.expect ?? usualExpectations).join(', '));
  const start = async (): Promise<void> => {
    const result = await session.simulator.planSweep({ scenario, ...asked });
    refuse(result.ok ? null : result.problem);
    if (result.ok) startExperiment({ ...session.store.getState().info, scenario }, asked, result.value);
  };
  const varied = variables.find(({ parameter }) => parameter.name === asked.vary[0]?.name)?.parameter;
  const limited = typeof varied?.default === 'number' ? varied : undefined;
  const findLimit = async (): Promise<void> => {
    if (!limited) return;
    const expect = expected.split(/[,，](?!\d)/).map((each) => each.trim());
    const vary = [{ name: limited.name, values: labelValue(limited, Number(limited.default)) }];
    const result = await session.simulator.planSweep({ scenario, ...asked, vary, expect });
    refuse(result.ok ? null : result.problem);
    const facts = { ...session.store.getState().info, scenario: { ...scenario, expect } };
    if (result.ok) startLimitSearch(facts, asked, result.value, limited);
  };
  const problem = refused ?? experiment?.problem;
  return (
    <form
      className="experimentform"
      onSubmit={(event) => {
        event.preventDefault();
        void start();
      }}
    >
      <ExperimentFields scenario={scenario} variables={variables} asked={asked} change={setAsked} />
      {limited ? (
        <fieldset>
          <legend>{text('experiment.limit')}</legend>
          <label className="pick">
            {text('experiment.limit.expect')}
            <input
              value={expected}
              spellCheck={false}
              autoCapitalize="none"
              onChange={({ target }) => setExpected(target.value)}
            />
          </label>
          <button type="button" className="btn" onClick={() => void findLimit()}>
            {text('experiment.limit.find')}
          </button>
        </fieldset>
      ) : null}
      <div className="experimentfoot">
        {problem ? <ProblemLine problem={problem} /> : null}
        {experiment ? (
          <progress max={experiment.total} value={experiment.runs.length} aria-label={text('experiment.progress')} />
        ) : null}
        <button type="button" className="btn primary" onClick={() => (isRunning ? stopExperiment() : void start())}>
          {text(isRunning ? 'experiment.stop' : 'experiment.start')}
        </button>
        {experiment ? (
          <output aria-live={isRunning ? 'off' : 'polite'}>
            {text('experiment.done', {
              done: formatCount(experiment.runs.length),
              total: formatCount(experiment.total),
            })}
          </output>
        ) : null}
        {/* Enter in a field starts the experiment, and never stops it. */}
        <input type="submit" hidden />
      </div>
    </form>
  );
}
