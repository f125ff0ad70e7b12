import type { ReactNode } from 'react';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { knownByIdentifiers } from '../../run/settings/catalogue.ts';
import { formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { DescribedParameter } from './groups.ts';
import { choiceName, isNamed, nameOf } from './names.ts';
import { TraceField } from './TraceField.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { SettingInput } from '../../base/ui/SettingInput.tsx';

type Props = {
  readonly shown: DescribedParameter;
  readonly scenario: Scenario;
  /** Overrides the parameter's display name. */
  readonly label?: string;
  /** The DOM id of the field. */
  readonly id: string;
  /** The field's text, as typed. */
  readonly value: string;
  /** The scenario's own value, if it differs from the field's. */
  readonly own: string | null;
  readonly change: (value: string) => void;
  readonly read: (file: File) => Promise<string | null>;
};

/** A parameter's row: its label, its name for `--set`, its range, its input, and after a change a button to reset it. */
export function ParameterField({ shown, scenario, label, id, value, own, change, read }: Props): ReactNode {
  const text = useText();
  const { parameter, setting } = shown;
  const name = label ?? (isNamed(shown) ? nameOf(shown, text) : null);
  const isTrace = parameter.type === 'trace';
  const range = isTrace ? text('trace.what') : describeRange(parameter, text);
  const identifier = <code>{parameter.name}</code>;
  // Scripts find these fields by their identifiers.
  const inNote =
    setting === null || parameter.sets.some(({ protocol }) => knownByIdentifiers.has(protocol)) ? (
      <label htmlFor={id} className="identifier">
        {identifier}
      </label>
    ) : (
      identifier
    );
  const note = name === null && range === '' ? undefined : `${id}-note`;
  const field = { id, note, value, change };
  return (
    <div className={['param', isTrace && 'wide', own !== null && 'differs'].filter(Boolean).join(' ')}>
      <label htmlFor={id} className={name === null ? 'identifier' : undefined}>
        {name ?? identifier}
      </label>
      {note === undefined ? null : (
        <small id={note}>
          {name === null ? null : inNote} <span>{range}</span>
        </small>
      )}
      {isTrace ? <TraceField {...field} read={read} /> : <ValueField shown={shown} scenario={scenario} {...field} />}
      {own === null ? null : <ResetButton own={choiceName(shown, own, text)} back={() => change(own)} />}
    </div>
  );
}

/** Resets a setting to the scenario's value. */
export function ResetButton({ own, back }: { readonly own: string; readonly back: () => void }): ReactNode {
  const text = useText();
  return (
    <button type="button" className="asown" onClick={back}>
      <Icon name="undo" size={14} />
      <span>{text('parameters.own', { value: own === '' || own.includes('\n') ? '–' : own })}</span>
    </button>
  );
}

type ValueProps = Pick<Props, 'shown' | 'scenario' | 'id' | 'value' | 'change'> & { readonly note: string | undefined };

function ValueField({ shown, scenario, id, note, value, change }: ValueProps): ReactNode {
  const text = useText();
  const { parameter, control } = shown;
  return (
    <SettingInput
      range={withNodeChoices(parameter, scenario)}
      shown={value}
      choiceName={(choice) => nodeName(scenario, parameter, choice) ?? choiceName(shown, choice, text)}
      groups={control?.groups?.map(({ id: group, choices }) => ({
        name: text(runtimeKey(`setting.${control.setting}.group.${group}`)),
        choices,
      }))}
      id={id}
      note={note}
      edit={change}
    />
  );
}

function nodeName({ topology }: Scenario, { type }: Parameter, value: string): string | null {
  if (type !== 'node') return null;
  const node = topology.nodes.find(({ id }) => id === value);
  if (!node) return '–';
  return node.name === undefined ? node.label : `${node.label} (${node.name})`;
}

function withNodeChoices(parameter: Parameter, { topology }: Scenario): Parameter {
  if (parameter.type !== 'node') return parameter;
  const nodes = topology.nodes.map(({ id }) => id);
  return { ...parameter, choices: parameter.default === '' ? ['', ...nodes] : nodes };
}

/** The text for a parameter's valid range, with its unit. */
function describeRange(parameter: Parameter, text: Translate): string {
  const { list, prime } = parameter;
  const parts = [writeBounds(parameter), prime && text('parameters.prime'), list && text('parameters.list')];
  return parts.filter(Boolean).join(text('parameters.then'));
}

/** A maximum from here on only protects the simulator, and is said when a value exceeds it. */
const FAR = { duration: 3600 * SECOND, other: 100_000 };

function writeBounds({ type, minimum, maximum: limit = Infinity }: Parameter): string {
  const maximum = limit < FAR[type === 'duration' ? type : 'other'] ? limit : undefined;
  const write = type === 'duration' ? formatDuration : formatNumber;
  const from = minimum ?? (type === 'duration' ? 0 : undefined);
  if (from === undefined) return maximum === undefined ? '' : `≤ ${write(maximum)}`;
  return maximum === undefined ? `≥ ${write(from)}` : `${write(from)} … ${write(maximum)}`;
}
