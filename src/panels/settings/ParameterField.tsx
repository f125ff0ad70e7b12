import type { ReactNode } from 'react';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import { knownByIdentifiers } from '../../run/settings/catalogue.ts';
import { formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { DescribedParameter } from './groups.ts';
import { choiceName, isNamed, nameOf } from './names.ts';
import { TraceField } from './TraceField.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';

type Props = {
  readonly shown: DescribedParameter;
  readonly scenario: Scenario;
  /** In place of the parameter's own name in words. */
  readonly label?: string;
  /** The id of its field in the document. */
  readonly id: string;
  /** What stands in the field, as it is typed. */
  readonly value: string;
  /** What the scenario itself has there, where it has something else. */
  readonly own: string | null;
  readonly change: (value: string) => void;
  readonly read: (file: File) => Promise<string | null>;
};

/**
 * A parameter: what it is, its name for `--set`, what it may be, its field; where it is not as the scenario has it, the
 * way back.
 */
export function ParameterField({ shown, scenario, label, id, value, own, change, read }: Props): ReactNode {
  const text = useText();
  const { parameter, setting } = shown;
  const name = label ?? (isNamed(shown) ? nameOf(shown, text) : null);
  const isTrace = parameter.type === 'trace';
  const range = isTrace ? text('trace.what') : rangeOf(parameter, text);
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

/** Puts back what the scenario has. */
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
  const described = { id, 'aria-describedby': note };
  if (parameter.type === 'boolean' && !parameter.list) {
    const holds = value === 'true';
    return (
      <input
        {...described}
        type="checkbox"
        role="switch"
        className="switch"
        aria-checked={holds}
        checked={holds}
        onChange={() => change(String(!holds))}
      />
    );
  }
  const choices = choicesOf(parameter, scenario);
  if (!choices) {
    return (
      <input
        {...described}
        autoComplete="off"
        spellCheck={false}
        value={value}
        onChange={(event) => change(event.target.value)}
      />
    );
  }
  const option = (choice: string): ReactNode => (
    <option key={choice} value={choice}>
      {nodeName(scenario, parameter, choice) ?? choiceName(shown, choice, text)}
    </option>
  );
  return (
    <select {...described} value={value} onChange={(event) => change(event.target.value)}>
      {control?.groups?.map(({ id: group, choices: some }) => (
        <optgroup key={group} label={text(runtimeKey(`setting.${control.setting}.group.${group}`))}>
          {some.map(option)}
        </optgroup>
      )) ?? choices.map(option)}
    </select>
  );
}

function nodeName({ topology }: Scenario, { type }: Parameter, value: string): string | null {
  if (type !== 'node') return null;
  const node = topology.nodes.find(({ id }) => id === value);
  if (!node) return '–';
  return node.name === undefined ? node.label : `${node.label} (${node.name})`;
}

function choicesOf(
  { type, list, choices, default: value }: Parameter,
  { topology }: Scenario,
): readonly string[] | null {
  if (list) return null;
  if (type === 'text') return choices ?? null;
  if (type !== 'node') return null;
  const nodes = topology.nodes.map(({ id }) => id);
  return value === '' ? ['', ...nodes] : nodes;
}

/** What a value may be, with its unit. */
function rangeOf({ type, list, minimum, maximum, prime }: Parameter, text: Translate): string {
  const write = type === 'duration' ? formatDuration : formatNumber;
  const from = minimum ?? (type === 'duration' ? 0 : undefined);
  const range =
    from !== undefined && maximum !== undefined
      ? `${write(from)} … ${write(maximum)}`
      : from !== undefined
        ? `≥ ${write(from)}`
        : maximum !== undefined
          ? `≤ ${write(maximum)}`
          : '';
  return [range, prime ? text('parameters.prime') : '', list ? text('parameters.list') : '']
    .filter((part) => part !== '')
    .join(text('parameters.then'));
}
