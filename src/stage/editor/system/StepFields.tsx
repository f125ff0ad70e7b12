/** The steps of one endpoint. */
import type { ReactNode } from 'react';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import type { Json, JsonObject } from '../../../../workers/core/util/json.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { option } from '../../../base/ui/option.tsx';
import { kindOf, listOf, listPossibleEnds, namesOf, partsOf, withValue } from './document.ts';
import { SettingFields } from './SettingFields.tsx';
import { stepAsObject } from './steps.ts';
import { WorkFields } from './StructuredFields.tsx';
import { shownValue } from './values.ts';

const STEP_KINDS = ['work', 'call', 'parallel', 'publish'] as const;
const FURTHER_CALLS = ['otherwise', 'undo'] as const;

type Owner = { readonly form: ShortForm; readonly part: string };
type Props = Owner & {
  readonly steps: readonly Json[];
  readonly change: (edit: (steps: readonly Json[]) => readonly Json[]) => void;
};

export function StepFields({ form, part, steps, change }: Props): ReactNode {
  const text = useText();
  const { document, kinds } = form;
  const [call, publish] = ['calls', 'publishes'].map((arrow) => listPossibleEnds(document, part, arrow, kinds)[0]);
  const work = shownValue(kindOf(document, part, kinds)!.settings['work']!, 'work', undefined);
  const fresh = {
    work: { work },
    call: call && { call },
    parallel: call && { parallel: [call] },
    publish: publish && { publish },
  };
  return (
    <div className="settingitems">
      {steps.map((written, at) => {
        const step = stepAsObject(written);
        const whose = text('system.step', { number: at + 1 });
        return (
          // oxlint-disable-next-line react/no-array-index-key -- a step has no name
          <div key={at} className="item">
            <div>
              <Step
                form={form}
                part={part}
                step={step}
                whose={whose}
                change={(after) => change((before) => before.with(at, after))}
              />
            </div>
            <div className="stepacts">
              <IconButton
                icon="close"
                name={text('system.remove', { name: whose })}
                onClick={() => change((before) => before.toSpliced(at, 1))}
              />
              {at > 0 ? (
                <IconButton
                  icon="up"
                  name={text('system.step.up', { name: whose })}
                  onClick={() => change((before) => before.toSpliced(at - 1, 2, before[at]!, before[at - 1]!))}
                />
              ) : null}
            </div>
          </div>
        );
      })}
      <div className="acts">
        {STEP_KINDS.filter((kind) => fresh[kind]).map((kind) => (
          <button
            key={kind}
            type="button"
            className="act-b"
            aria-label={text('system.step.add', { kind: text(`system.step.${kind}`) })}
            onClick={() => change((before) => [...before, fresh[kind]!])}
          >
            + {text(`system.step.${kind}`)}
          </button>
        ))}
      </div>
    </div>
  );
}

type StepProps = Owner & {
  readonly step: JsonObject;
  readonly whose: string;
  readonly change: (step: JsonObject) => void;
};

function Step(props: StepProps): ReactNode {
  const text = useText();
  const {
    form: { document, kinds },
    part,
    step,
    whose,
    change,
  } = props;
  if ('work' in step) {
    const shape = kindOf(document, part, kinds)!.settings['work']!;
    return (
      <WorkFields
        shape={shape}
        value={step['work']}
        whose={whose}
        change={(work) => change({ ...step, work: work ?? 0 })}
      />
    );
  }
  if ('publish' in step) {
    const ends = listPossibleEnds(document, part, 'publishes', kinds);
    return (
      <EndChoice
        name={text('system.step.publish')}
        whose={whose}
        ends={ends}
        value={step['publish']}
        change={(publish) => change({ publish })}
      />
    );
  }
  if (!('parallel' in step)) return <Call {...props} name={text('system.step.call')} />;
  const calls = listOf(step['parallel']).map(stepAsObject);
  const [first = ''] = listPossibleEnds(document, part, 'calls', kinds);
  return (
    <>
      <div className="settingrow">
        <b>{text('system.step.parallel')}</b>
        {calls.length > 1 ? (
          <IconButton
            icon="minus"
            name={text('system.step.fewer', { name: whose })}
            onClick={() => change({ parallel: calls.slice(0, -1) })}
          />
        ) : null}
        <IconButton
          icon="plus"
          name={text('system.add-to', { list: whose })}
          onClick={() => change({ parallel: [...calls, first] })}
        />
      </div>
      {calls.map((call, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- a part may be called twice
        <Call
          key={at}
          {...props}
          name={text('system.step.call')}
          step={call}
          whose={`${whose}.${at + 1}`}
          change={(after) => change({ parallel: calls.with(at, after) })}
        />
      ))}
    </>
  );
}

/** Shows the options that a call sets. The others appear on request, with the values inherited from the part. */
function Call({ form, part, step, whose, change, name }: StepProps & { readonly name: string }): ReactNode {
  const text = useText();
  const { document, kinds } = form;
  const { callOptions = {}, settings } = kindOf(document, part, kinds)!;
  const ends = listPossibleEnds(document, part, 'calls', kinds);
  const given = Object.entries(callOptions).filter(([key]) => key in step);
  const others = Object.entries(callOptions).filter(([key]) => !(key in step));
  const inherited = others.map(([key]) => [
    key,
    partsOf(document).get(part)?.[key] ?? settings[key]?.default ?? (key === 'share' ? 1 : false),
  ]);
  const choices = FURTHER_CALLS.map((key) => [
    key,
    <EndChoice
      key={key}
      name={text(`system.step.${key}`)}
      whose={whose}
      ends={['', ...ends]}
      value={step[key] && stepAsObject(step[key])['call']}
      change={(end) => change(withValue(step, [key], end || undefined))}
    />,
  ]);
  const further = (isGiven: boolean) =>
    FURTHER_CALLS.filter((key) => Boolean(step[key]) === isGiven).map((key) => [key, callOptions['optional']!]);
  const options = [...further(true), ...given, ...others, ...further(false)];
  return (
    <>
      <EndChoice
        name={name}
        whose={whose}
        ends={ends}
        value={step['call']}
        change={(call) => change({ ...step, call })}
      />
      <SettingFields
        settings={Object.fromEntries(options)}
        values={{ ...Object.fromEntries(inherited), ...step }}
        whose={whose}
        shown={given.length + further(true).length}
        replaced={Object.fromEntries(choices)}
        change={(key, value) => change(withValue(step, [key], value))}
      />
    </>
  );
}

type ChoiceProps = {
  readonly name: string;
  readonly whose: string;
  readonly ends: readonly string[];
  readonly value: Json | undefined;
  readonly change: (end: string) => void;
};

function EndChoice({ name, whose, ends, value, change }: ChoiceProps): ReactNode {
  const [chosen = ''] = namesOf(value);
  return (
    <label className="settingrow">
      <b>{name}</b>
      <select
        className="field"
        aria-label={`${name}, ${whose}`}
        value={chosen}
        onChange={({ target }) => change(target.value)}
      >
        {[...new Set([...ends, chosen])].map((end) => option(end, end || '–'))}
      </select>
    </label>
  );
}
