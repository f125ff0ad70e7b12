/** What the conditions and permissions of a lesson can name in a run. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Parameter } from '../../../../workers/core/model/scenario.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { hasText, translateOr, useText, type Translate } from '../../../base/i18n/text.ts';
import { appearanceOf } from '../../../base/protocols/appearance.ts';
import { invariantText } from '../../../run/checks/violations.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import type { Session } from '../../../run/state/types.ts';
import { describeParameter } from '../../settings/groups.ts';
import { nameOf } from '../../settings/names.ts';
import { metricName } from '../../shared/metric-name.ts';
import type { Option } from './fields.tsx';

export type Vocabulary = {
  readonly [what in 'nodes' | 'links' | 'roles' | 'notes' | 'metrics' | 'checks' | 'settings']: readonly Option[];
};

const HEADLINE = ['delayP99Ms', 'delayP50Ms', 'delayMeanMs', 'throughputPerS', 'reliability'];
const NOTE_NAME_MAX = 90;

/** A note by its sentence, with dots for the values. */
function noteName(key: string, slots: readonly string[], text: Translate): string {
  if (!hasText(`${key}.sentence`)) return key;
  const blanks = Object.fromEntries(slots.map((slot) => [slot, '…']));
  const sentence = text(runtimeKey(`${key}.sentence`), blanks).replace(/\{\w+\}/g, '…');
  return sentence.length > NOTE_NAME_MAX ? `${sentence.slice(0, NOTE_NAME_MAX)}…` : sentence;
}

/** The names that only the worker knows. */
function useDeclared({ simulator, store }: Session): { metrics: readonly string[]; settings: readonly Parameter[] } {
  const { run, scenario } = useStore(store, (state) => state.info);
  const [declared, setDeclared] = useState({ metrics: HEADLINE, settings: scenario.parameters });
  useEffect(() => {
    let left = false;
    Promise.all([simulator.measure(run, store.getState().branch, -1, 'ahead', []), simulator.variables({ scenario })])
      .then(([measures, variables]) => {
        const metrics = [...new Set([...HEADLINE, ...Object.keys(measures?.metrics ?? {})])];
        const others = variables.filter(
          ({ parameter }) => !scenario.parameters.some(({ name }) => name === parameter.name),
        );
        return (
          left || setDeclared({ metrics, settings: [...scenario.parameters, ...others.map((each) => each.parameter)] })
        );
      })
      // The scenario's own parameters remain, and a dead worker is told of elsewhere.
      .catch(() => {});
    return () => {
      left = true;
    };
  }, [simulator, store, run, scenario]);
  return declared;
}

export function useVocabulary(session: Session): Vocabulary {
  const text = useText();
  const { scenario } = useStore(session.store, (state) => state.info);
  const invariants = useStore(session.store, (state) => state.index?.invariants) ?? [];
  const hidden = useStore(session.store, (state) => state.hidden) ?? [];
  const { metrics, settings } = useDeclared(session);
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
    settings: settings.map((parameter) => [parameter.name, nameOf(describeParameter(scenario, parameter), text)]),
  };
}
