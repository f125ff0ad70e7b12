/** The names in a run that a lesson's conditions and permissions can refer to. */
import { useCallback } from 'react';
import { useStore } from 'zustand';
import type { Parameter, Scenario } from '../../../../workers/core/model/scenario.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { hasText, translateOr, useText, type Translate } from '../../../base/i18n/text.ts';
import { appearanceOf } from '../../../base/protocols/appearance.ts';
import { useAsync } from '../../../run/state/useAsync.ts';
import { invariantText } from '../../../run/checks/violations.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import type { Session } from '../../../run/state/types.ts';
import { regionsOf } from '../../../stage/editor/system/document.ts';
import { labelOf, type SettingLabel } from '../../settings/labels.ts';
import { metricName } from '../../shared/metric-name.ts';
import type { Option } from './fields.tsx';

export type OfferedSetting = SettingLabel & { readonly parameter: Parameter };

export type Vocabulary = {
  readonly [what in 'nodes' | 'links' | 'roles' | 'notes' | 'metrics' | 'checks']: readonly Option[];
} & { readonly settings: readonly OfferedSetting[] };

const HEADLINE = ['delayP99Ms', 'delayP50Ms', 'delayMeanMs', 'throughputPerS', 'reliability'];
const NOTE_NAME_MAX = 90;

/** A note's sentence as its name, with an ellipsis for each value. */
function noteName(key: string, slots: readonly string[], text: Translate): string {
  if (!hasText(`${key}.sentence`)) return key;
  const blanks = Object.fromEntries(slots.map((slot) => [slot, '…']));
  const sentence = text(runtimeKey(`${key}.sentence`), blanks).replace(/\{\w+\}/g, '…');
  return sentence.length > NOTE_NAME_MAX ? `${sentence.slice(0, NOTE_NAME_MAX)}…` : sentence;
}

/** The names that only the worker knows. */
function useDeclared(session: Session): { metrics: readonly string[]; others: readonly Parameter[] } {
  const { simulator, store } = session;
  const { run, scenario } = useStore(store, (state) => state.info);
  const measure = useCallback(
    () => simulator.measure(run, store.getState().branch, -1, 'ahead', []),
    [simulator, store, run],
  );
  const measures = useAsync(session, measure);
  const listVariables = useCallback(() => simulator.variables({ scenario }), [simulator, scenario]);
  const variables = useAsync(session, listVariables) ?? [];
  return {
    metrics: [...new Set([...HEADLINE, ...Object.keys(measures?.metrics ?? {})])],
    others: variables.map(({ parameter }) => parameter),
  };
}

/** The scenario's own parameters first. Links within and between regions are offered where there are regions. */
export function offeredSettings(scenario: Scenario, others: readonly Parameter[]): readonly OfferedSetting[] {
  const hasRegions = regionsOf(scenario.source?.document ?? {}).length > 0;
  const isOwn = (name: string): boolean => scenario.parameters.some((own) => own.name === name);
  const more = others.filter(({ name }) => !isOwn(name) && (hasRegions || !/^links\.(within|between)\./.test(name)));
  return [...scenario.parameters, ...more].map((parameter) => ({ parameter, ...labelOf(scenario, parameter) }));
}

export function useVocabulary(session: Session): Vocabulary {
  const text = useText();
  const { scenario } = useStore(session.store, (state) => state.info);
  const invariants = useStore(session.store, (state) => state.index?.invariants) ?? [];
  const hidden = useStore(session.store, (state) => state.hidden) ?? [];
  const { metrics, others } = useDeclared(session);
  const names = sessionNames(session);
  const layers = scenario.processes.map(({ protocol }) => protocol).filter((name) => !hidden.includes(name));
  const appearances = [...new Set(layers)].flatMap((name) => appearanceOf(name) ?? []);
  const roles = new Set(appearances.flatMap((appearance) => Object.keys(appearance.roles ?? {})));
  const notes = new Map(appearances.flatMap((appearance) => Object.entries(appearance.notes ?? {})));
  return {
    nodes: scenario.topology.nodes.map(({ id }) => [id, names.node(id)]),
    links: scenario.topology.links.map(({ id }) => [id, names.link(id)]),
    roles: [...roles].map((role) => [role, translateOr(`role.${role}`, role)]),
    notes: [...notes]
      .toSorted(([, a], [, b]) => b.weight - a.weight)
      .map(([key, { slots }]) => [key, noteName(key, slots, text)]),
    metrics: metrics.map((name) => [name, metricName(name)]),
    checks: invariants.map(({ name }) => [name, invariantText(name, text)]),
    settings: offeredSettings(scenario, others),
  };
}
