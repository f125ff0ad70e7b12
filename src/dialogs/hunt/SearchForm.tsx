import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Counterexample, OpenRequest } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { RuleSwitches } from '../../panels/settings/RuleSwitches.tsx';
import type { Session } from '../../run/state/types.ts';
import { useOpener } from './search.ts';
import '../../panels/settings/settings.css';
import './hunt.css';

type Props = {
  readonly session: Session;
  readonly close: () => void;
  /** The search's own fields, besides the rules. */
  readonly fields: ReactNode;
  /** Null before the first search. */
  readonly state: { readonly phase: string; readonly found: Counterexample | null } | null;
  readonly canStart: boolean;
  /** Gets the scenario, with the rules that are turned off. */
  readonly start: (request: OpenRequest) => void;
  readonly stop: () => void;
  readonly clear: () => void;
  /** The search's progress and result. */
  readonly children: ReactNode;
};

/** Starts and stops a search for violations, and opens the counterexample. */
export function SearchForm({
  session,
  close,
  fields,
  state,
  canStart,
  start,
  stop,
  clear,
  children,
}: Props): ReactNode {
  const text = useText();
  const { scenario, bugs: rules = [] } = useStore(session.store, ({ info }) => info);
  const [off, setOff] = useState(scenario.bugs);
  const open = useOpener(close);
  const main = useRef<HTMLButtonElement>(null);
  const running = state !== null && state.phase !== 'over';
  useEffect(() => session.player.pause(), [session]);
  // A result belongs to the scenario and the rules that it was found with.
  const forget = useEffectEvent(clear);
  useEffect(() => forget(), [scenario, off]);
  const halt = (): void => {
    main.current?.focus();
    stop();
  };
  return (
    <form
      className="settings hunt"
      onSubmit={(event) => {
        event.preventDefault();
        // The fields are disabled during the search, and would lose the focus.
        main.current?.focus();
        if (!running) start({ scenario: { ...scenario, bugs: [] }, bugs: off });
      }}
    >
      <fieldset className="plain" disabled={running}>
        {fields}
        <RuleSwitches rules={rules} off={off} change={setOff} />
      </fieldset>
      <div className="huntfoot">
        {children}
        <div className="dialogacts">
          {running ? (
            <button type="button" className="btn ghost" onClick={halt}>
              {text('hunt.stop')}
            </button>
          ) : null}
          {state?.found ? (
            <button ref={main} type="button" className="btn primary" onClick={() => open(state.found)}>
              {text('hunt.open')}
            </button>
          ) : (
            <button ref={main} type="submit" className="btn primary" disabled={!canStart} aria-disabled={running}>
              {text('hunt.start')}
            </button>
          )}
        </div>
      </div>
    </form>
  );
}

type CountProps = { readonly label: string; readonly value: string; readonly change: (value: string) => void };

/** A field for a whole number, which keeps the text as it is typed. */
export function CountField({ label, value, change }: CountProps): ReactNode {
  return (
    <label className="pick">
      {label}
      <input inputMode="numeric" value={value} onChange={(event) => change(event.target.value)} />
    </label>
  );
}
