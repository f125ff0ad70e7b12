import type { ReactNode } from 'react';
import type { RunInfo } from '../../../workers/service/contract.ts';
import { useText, translateOr } from '../../base/i18n/text.ts';
import { Switch } from '../../base/ui/Switch.tsx';

type Rule = NonNullable<RunInfo['bugs']>[number];

type Props = {
  readonly rules: readonly Rule[];
  readonly off: readonly string[];
  readonly change: (off: readonly string[]) => void;
};

/** A switch for each rule of the scenario's protocols. Turning a rule off shows why it is needed. */
export function RuleSwitches({ rules, off, change }: Props): ReactNode {
  const text = useText();
  if (rules.length === 0) return null;
  return (
    <fieldset className="rules">
      <legend>{text('rules.title')}</legend>
      <p className="muted">{text('rules.what')}</p>
      {rules.map(({ name, rule }) => {
        const holds = !off.includes(name);
        return (
          <label key={name} className={holds ? 'rule' : 'rule off'}>
            <Switch
              isOn={holds}
              change={() => change(holds ? [...off, name] : off.filter((other) => other !== name))}
            />
            <span>
              {translateOr(`rule.${name}`, rule)}
              <small>
                <code>{name}</code> {sourceOf(rule)}
              </small>
            </span>
          </label>
        );
      })}
    </fieldset>
  );
}

/** A rule's source: `Raft, section 5.2`. Names of papers and sections are the same in every language. */
function sourceOf(rule: string): string {
  return rule.slice(0, Math.max(0, rule.indexOf(': ')));
}
