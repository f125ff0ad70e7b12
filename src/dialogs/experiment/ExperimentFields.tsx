import type { ReactNode } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { writeDuration } from '../../../workers/core/model/time.ts';
import type { Variable, Varied } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { option } from '../../base/ui/option.tsx';
import { labelOf } from '../../panels/settings/labels.ts';
import type { Asked } from './experiment.ts';
import { settingName, valueName } from './names.ts';
import { readCount } from '../../../workers/core/model/quantity.ts';
import { NumberInput } from '../../base/ui/NumberInput.tsx';

type Props = {
  readonly scenario: Scenario;
  readonly variables: readonly Variable[];
  readonly asked: Asked;
  readonly change: (asked: Asked) => void;
};

const SEEDS_MAX = 1000;

/** The fields for the varied settings, the compared settings, and the measurement of each point. */
export function ExperimentFields({ scenario, variables, asked, change }: Props): ReactNode {
  const text = useText();
  const [along, across] = asked.vary;
  const vary = (...both: readonly (Varied | undefined)[]): void =>
    change({ ...asked, vary: both.filter((varied) => varied !== undefined) });
  return (
    <>
      <SettingFields
        use="vary"
        scenario={scenario}
        variables={variables}
        varied={along}
        change={(varied) => vary(varied, varied?.name === across?.name ? undefined : across)}
      />
      <SettingFields
        use="compare"
        scenario={scenario}
        variables={variables.filter(({ parameter }) => parameter.name !== along?.name)}
        varied={across}
        change={(varied) => vary(along, varied)}
      />
      <fieldset className="experimentrepeat">
        <legend>{text('experiment.repeat')}</legend>
        <label className="pick">
          {text('experiment.seeds')}
          <NumberInput
            isWhole
            min={1}
            max={SEEDS_MAX}
            defaultValue={asked.seeds}
            onChange={({ target }) => change({ ...asked, seeds: readCount(target.value) ?? 0 })}
          />
        </label>
        <label className="pick">
          {text('experiment.until')}
          <input
            placeholder={writeDuration(scenario.horizon)}
            value={asked.until}
            onChange={({ target }) => change({ ...asked, until: target.value })}
          />
        </label>
        <label className="pick">
          {text('experiment.warm-up')}
          <input value={asked.warmUp} onChange={({ target }) => change({ ...asked, warmUp: target.value })} />
        </label>
        <p className="muted">{text('experiment.others')}</p>
      </fieldset>
    </>
  );
}

type SettingProps = Pick<Props, 'scenario' | 'variables'> & {
  readonly use: 'vary' | 'compare';
  readonly varied: Varied | undefined;
  readonly change: (varied: Varied | undefined) => void;
};

function SettingFields({ use, scenario, variables, varied, change }: SettingProps): ReactNode {
  const text = useText();
  const find = (name: string | undefined) => variables.find(({ parameter }) => parameter.name === name);
  const choose = (name: string): void => {
    const variable = find(name);
    change(variable && { name, values: variable.suggested });
  };
  const { choices, list } = find(varied?.name)?.parameter ?? {};
  return (
    <fieldset>
      <legend>{text(`experiment.${use}`)}</legend>
      <div className="pick">
        <select
          aria-label={text(`experiment.${use}`)}
          value={varied?.name ?? ''}
          onChange={({ target }) => choose(target.value)}
        >
          {use === 'compare' ? <option value="">{text('experiment.nothing')}</option> : null}
          <SettingOptions scenario={scenario} variables={variables} />
        </select>
        {varied ? (
          <span>
            {text('experiment.name')} <code>{varied.name}</code>
          </span>
        ) : null}
      </div>
      {varied && choices && !list ? (
        <Choices scenario={scenario} choices={choices} varied={varied} change={change} />
      ) : null}
      {varied && (!choices || list) ? (
        <label className="pick">
          {text(list ? 'experiment.values.lists' : 'experiment.values')}
          <input
            value={varied.values}
            spellCheck={false}
            autoCapitalize="none"
            onChange={({ target }) => change({ ...varied, values: target.value })}
          />
        </label>
      ) : null}
    </fieldset>
  );
}

/** The settings of the whole run, then those of each component. */
function SettingOptions({ scenario, variables }: Pick<Props, 'scenario' | 'variables'>): ReactNode {
  const settings = variables.map(({ parameter }) => ({ name: parameter.name, ...labelOf(scenario, parameter) }));
  const optionsOf = (component: string | null): ReactNode =>
    settings
      .filter((setting) => setting.component === component)
      .map(({ name }) => option(name, settingName(scenario, name)));
  const components = new Set(settings.flatMap(({ component }) => component ?? []));
  return (
    <>
      {optionsOf(null)}
      {[...components].map((component) => (
        <optgroup key={component} label={component}>
          {optionsOf(component)}
        </optgroup>
      ))}
    </>
  );
}

type ChoicesProps = Pick<SettingProps, 'scenario' | 'change'> & {
  readonly choices: readonly string[];
  readonly varied: Varied;
};

function Choices({ scenario, choices, varied, change }: ChoicesProps): ReactNode {
  const text = useText();
  const chosen = varied.values.split(', ');
  const toggle = (choice: string): void =>
    change({ ...varied, values: choices.filter((other) => chosen.includes(other) !== (other === choice)).join(', ') });
  return (
    <div className="experimentchoices">
      {choices.map((choice) => (
        <label key={choice}>
          <input type="checkbox" checked={chosen.includes(choice)} onChange={() => toggle(choice)} />
          {valueName(scenario, varied.name, choice, text)}
        </label>
      ))}
    </div>
  );
}
