import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { findSlowestP99, isUnlimited } from '../../../../workers/analysis/sweep/report/prediction.ts';
import { predict } from '../../../../workers/core/model/prediction.ts';
import { listEndpoints, withPartSettings, withPoolSize } from '../../../../workers/core/model/recorded.ts';
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import { MILLISECOND } from '../../../../workers/core/model/time.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { OpenRequest, Problem } from '../../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { ProblemLine } from '../../../base/ui/ProblemLine.tsx';
import type { Session } from '../../../run/state/types.ts';
import { experimentAddress, experiments, startLimitSearch, stopExperiment } from '../experiment.ts';
import { Results } from '../Results.tsx';
import { Assumptions, type Answers } from './Assumptions.tsx';
import { Limits } from './Limits.tsx';
import { RecordedBesideSimulated } from './RecordedBesideSimulated.tsx';
import { isAboutOpenDesign } from '../same-design.ts';
import './prediction.css';

type Props = { readonly session: Session; readonly open: (request: OpenRequest) => void; readonly close: () => void };

/** A round limit well above the recorded p99, in ms. */
function suggestLimit({ source }: Scenario): number {
  const least = (2 * findSlowestP99(source!.document)) / MILLISECOND;
  const decade = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  return decade * [1, 2, 5, 10].find((digit) => digit * decade >= least)!;
}

/** In percent. The model has the recorded failures at every load, so twice as many are allowed. */
function suggestReliability({ source }: Scenario): number {
  const shares = listEndpoints(source!.document).map(({ recorded }) => recorded.failed / recorded.count);
  return Math.max(0, 99 - Math.round(200 * Math.max(0, ...shares)));
}

/** @returns why the search cannot begin */
async function searchHighestLoad(
  session: Session,
  scenario: Scenario,
  p99: number,
  isStale: () => boolean,
): Promise<Problem | null> {
  const expect = [`delayP99Ms < ${p99}`, `reliability >= ${suggestReliability(scenario)}%`];
  const asked = { vary: [{ name: 'scale', values: '1' }], seeds: 2, until: '', warmUp: '10%' };
  const [variables, plan] = await Promise.all([
    session.simulator.variables({ scenario }),
    session.simulator.planSweep({ scenario, ...asked, expect }),
  ]);
  if (!plan.ok) return plan.problem;
  const { parameter } = variables.find((variable) => variable.parameter.name === 'scale')!;
  const facts = { ...session.store.getState().info, scenario: { ...scenario, expect } };
  if (!isStale()) startLimitSearch(facts, asked, plan.value, parameter);
  return null;
}

/** For a model fitted to a recording: the quality of the fit, the highest load, and the assumptions behind it. */
export function PredictionDialog({ session, open, close }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const scenario = useStore(session.store, (state) => state.info.scenario);
  const warnings = useStore(session.store, (state) => state.info.warnings);
  const latest = useStore(experiments, (all) => all.get(experimentAddress()));
  // A new object starts the search again, also with the same limit.
  const [limit, setLimit] = useState(() => ({ p99: suggestLimit(scenario) }));
  const [refused, refuse] = useState<Problem | null>(null);
  const source = scenario.source!;
  const prediction = predict(source.document);
  const hasLimit = !isUnlimited(source.document);
  const experiment = hasLimit && latest && isAboutOpenDesign(latest, session) ? latest : undefined;
  useEffect(() => {
    let isStale = false;
    session.player.pause();
    if (hasLimit) void searchHighestLoad(session, scenario, limit.p99, () => isStale).then(refuse);
    return () => {
      isStale = true;
      stopExperiment();
    };
  }, [session, scenario, limit, hasLimit]);
  const edit = (document: JsonObject): void =>
    void session.edit({ kind: 'draw', do: { kind: 'source', source: { ...source, document }, rerun: true } });
  const predictAgain = ({ p99, sizes }: Answers): void => {
    setLimit({ p99 });
    if (sizes.size === 0) return;
    edit([...sizes].reduce((before, [name, size]) => withPoolSize(before, name, size), source.document));
  };
  const problem = refused ?? experiment?.problem;
  return (
    <Dialog
      title={text('prediction.title', { scenario: scenario.text[language].title })}
      close={close}
      className="experiment"
    >
      <div className="predictionparts">
        <div className="predictionanswer">
          {prediction ? <Limits prediction={prediction} warnings={warnings} /> : null}
          {experiment ? <Results experiment={experiment} open={(request) => (close(), open(request))} /> : null}
        </div>
        <Assumptions
          document={source.document}
          p99={limit.p99}
          limit={experiment?.limit}
          submit={predictAgain}
          setBlocking={(part, blocking) => edit(withPartSettings(source.document, part, { blocking }))}
        >
          {problem ? <ProblemLine problem={problem} /> : null}
          {experiment ? (
            <progress max={experiment.total} value={experiment.runs.length} aria-label={text('experiment.progress')} />
          ) : null}
        </Assumptions>
        <RecordedBesideSimulated document={source.document} />
      </div>
    </Dialog>
  );
}
