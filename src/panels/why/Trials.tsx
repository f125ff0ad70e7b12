import { use, useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Change, Trial } from '../../../workers/service/contract.ts';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { actionText } from '../../run/interventions/sentences.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { labelChange } from '../settings/labels.ts';
import type { Session } from '../../run/state/types.ts';
import { describeStep } from './reasons.ts';

type Props = {
  readonly session: Session;
  readonly loss: Violation;
  /** The event that caused the loss. */
  readonly cause: number | null;
};

/** Changes that would have prevented the loss. Each has been simulated, and a click opens it here. */
export function Trials({ session, loss, cause }: Props): ReactNode {
  const text = useText();
  const trials = useTrials(session, loss, cause);
  const { pair, compare } = use(CompareContext);
  const act = (change: Change): void =>
    void (change.kind === 'without'
      ? session.edit({ kind: 'remove', id: change.id })
      : compare({ [change.name]: change.value }));
  const useless = trials?.filter(({ helps }) => !helps).map(({ change }) => nameOfChange(session, change, text)) ?? [];
  if (trials?.length === 0) return null;
  return (
    <section className="trials" aria-busy={trials === null}>
      <h3>{text('why.help')}</h3>
      {trials === null ? <p>{text('why.trying')}</p> : null}
      {trials
        ?.filter(({ helps }) => helps)
        .map(({ change, end }) => (
          <button
            key={nameOfChange(session, change, text)}
            type="button"
            disabled={change.kind === 'set' && pair !== null}
            onClick={() => act(change)}
          >
            <Icon name="fork" size={14} />
            <span>
              {nameOfChange(session, change, text)}
              <End session={session} end={end} />
            </span>
          </button>
        ))}
      {useless.length > 0 ? (
        <details>
          <summary>{text('why.useless', { count: useless.length })}</summary>
          {useless.map((name) => (
            <p key={name}>{name}</p>
          ))}
        </details>
      ) : null}
    </section>
  );
}

/** A trial's outcome, in numbers or as the caption's sentence. */
function End({ session, end }: { readonly session: Session; readonly end: Trial['end'] }): ReactNode {
  const spoken = end && describeStep(session, { event: end });
  const line = spoken?.why ?? spoken?.sentence;
  return line ? (
    <small>
      <Text id={line.key} args={line.args} />
    </small>
  ) : null;
}

function nameOfChange(session: Session, change: Change, text: Translate): string {
  const { scenario } = session.store.getState().info;
  if (change.kind === 'without') return text('why.without', { action: actionText(change.do, sessionNames(session)) });
  const parameter = scenario.parameters.find(({ name }) => name === change.name);
  return parameter ? text('beside.value', labelChange(scenario, parameter, change.value)) : change.name;
}

/** @returns null until all trials have been simulated */
function useTrials({ simulator, store }: Session, loss: Violation, cause: number | null): readonly Trial[] | null {
  const [loaded, setLoaded] = useState<{ readonly loss: Violation; readonly trials: readonly Trial[] } | null>(null);
  const run = useStore(store, (state) => state.info.run);
  const branch = useStore(store, (state) => state.branch);
  useEffect(() => {
    let wanted = true;
    // A crash of the worker is reported elsewhere.
    void simulator.trials(run, branch, loss, cause).then(
      (trials) => {
        if (wanted && trials) setLoaded({ loss, trials });
      },
      () => undefined,
    );
    return () => {
      wanted = false;
    };
  }, [simulator, run, branch, loss, cause]);
  return loaded?.loss === loss ? loaded.trials : null;
}
