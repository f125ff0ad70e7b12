import type { ReactNode } from 'react';
import type { Task } from '../../../../workers/core/model/presentation/lesson.ts';
import type { Parameter, Scenario } from '../../../../workers/core/model/scenario.ts';
import type { Json } from '../../../../workers/core/util/json.ts';
import { useText } from '../../../base/i18n/text.ts';
import type { ParseResult } from '../../../base/ui/TypedField.tsx';
import { parseFieldValue, showValue } from '../../../run/settings/values.ts';
import { readSetting } from '../../controls/values.ts';
import { describeParameter } from '../../settings/groups.ts';
import { fullLabelOf } from '../../settings/labels.ts';
import { choiceName } from '../../settings/names.ts';
import { solvedWith } from './draft.ts';
import { OptionalField, Select, type Option } from './fields.tsx';
import type { Vocabulary } from './vocabulary.ts';

type Props = Pick<Vocabulary, 'settings'> & {
  readonly scenario: Scenario;
  readonly task: Task;
  readonly change: (task: Task) => void;
};

/** The values that "Show me" gives to the settings that a task allows. A trace is too long for such a field. */
export function SolutionFields({ scenario, settings, task, change }: Props): ReactNode {
  const text = useText();
  const parameters = (task.allow ?? [])
    .flatMap(
      (each) => settings.find(({ parameter }) => 'name' in each && each.name === parameter.name)?.parameter ?? [],
    )
    .filter(({ type }) => type !== 'trace');
  if (parameters.length === 0) return null;
  return (
    <fieldset>
      <legend>{text('lesson.editor.solution')}</legend>
      {parameters.map((parameter) => (
        <SolutionField
          key={parameter.name}
          scenario={scenario}
          parameter={parameter}
          value={task.solution?.[parameter.name]}
          change={(value) => change(solvedWith(task, parameter.name, value))}
        />
      ))}
    </fieldset>
  );
}

type FieldProps = Pick<Props, 'scenario'> & {
  readonly parameter: Parameter;
  readonly value: Json | undefined;
  readonly change: (value: Json | undefined) => void;
};

function SolutionField({ scenario, parameter, value, change }: FieldProps): ReactNode {
  const text = useText();
  const label = fullLabelOf(scenario, parameter);
  const shown = value === undefined ? '' : showValue(parameter, value);
  const read = (typed: string): ParseResult<Json> => {
    const result = readSetting(parameter, typed, label);
    return 'wrong' in result ? { problem: text(result.wrong.key, result.wrong.args) } : result;
  };
  const choices = parameter.type === 'boolean' ? ['true', 'false'] : parameter.choices;
  if (!choices || parameter.list) return <OptionalField label={label} shown={shown} read={read} change={change} />;
  const described = describeParameter(scenario, parameter);
  const options = choices.map((choice): Option => [choice, choiceName(described, choice, text)]);
  return (
    <span className="editnumber">
      <span aria-hidden="true">{label}</span>
      <Select
        label={label}
        value={shown}
        options={[['', text('lesson.editor.solution.unchanged')], ...options]}
        change={(choice) => change(choice === '' ? undefined : parseFieldValue(parameter, choice))}
      />
    </span>
  );
}
