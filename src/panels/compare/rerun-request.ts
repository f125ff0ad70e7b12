/** Chooses the settings with which one run, or two side-by-side runs, start again. */
import type { OpenRequest } from '../../../workers/service/contract.ts';
import { hasSameJsonText, type JsonObject } from '../../../workers/core/util/json.ts';
import { withoutSuggestion, type Scenario } from '../../../workers/core/model/scenario.ts';
import type { Pair } from '../../run/session/pair.ts';
import { comparedParameters, parameterValues } from '../../run/settings/compared.ts';
import type { Session } from '../../run/state/types.ts';
import { setByHand } from '../settings/live-changes.ts';
import { scenarioOf } from '../../run/session/counterparts.ts';

/**
 * The request that runs a scenario again with other settings. Both runs of a pair start again; a single run stays
 * single. The suggestion goes, because its answer was written for the scenario's own two runs.
 */
export function rerunRequest(pair: Pair | null, run: Session, request: OpenRequest): OpenRequest {
  const { scenario } = run.store.getState().info;
  if (!pair) {
    const { beside: _, ...opening } = scenario.opening;
    return { ...request, scenario: { ...withoutSuggestion(scenario), bugs: [], opening } };
  }
  const [first, second] = pair.runs;
  return rerunRequestOfPair(
    [scenarioOf(first), scenarioOf(second)],
    run === first ? 0 : 1,
    request,
    setByHand(run === first ? second : first),
  );
}

/**
 * Like `rerunRequest`, for the scenarios of two runs: a compared setting changes only in the run that is rerun, and
 * every other setting in both.
 * @param byHand settings changed in the other run during playback; that run keeps the compared ones
 */
export function rerunRequestOfPair(
  [first, second]: readonly [Scenario, Scenario],
  asked: 0 | 1,
  request: OpenRequest,
  byHand: JsonObject,
): OpenRequest {
  const compared = new Set(comparedParameters(first));
  const only = (values: JsonObject, which: boolean): JsonObject =>
    Object.fromEntries(Object.entries(values).filter(([name]) => compared.has(name) === which));
  const set = request.set ?? {};
  const common = only(set, false);
  const own = [parameterValues(first), parameterValues(second)].map((values, at) => ({
    ...only(values, true),
    ...only(at === asked ? set : byHand, true),
  }));
  const [ofFirst = {}, ofSecond = {}] = own;
  const beside = pickChanged(ofFirst, ofSecond);
  return {
    ...request,
    scenario: { ...withoutSuggestion(first), bugs: [], opening: { ...first.opening, beside } },
    set: { ...common, ...pickChanged(parameterValues(first), ofFirst) },
  };
}

function pickChanged(before: JsonObject, values: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(values).filter(([name, value]) => !hasSameJsonText(before[name], value)));
}
