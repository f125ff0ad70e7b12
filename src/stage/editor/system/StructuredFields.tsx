/** Fields for settings that may be more than a number: a service time, a rate, and the count of instances. */
import { use, type ReactNode } from 'react';
import type { Declarations } from '../../../../workers/service/contract.ts';
import { readQuantity } from '../../../../workers/core/model/quantity.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../../workers/core/util/json.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { OpenMenuContext } from '../../../base/ui/open-menu.ts';
import { TypedField, type ParseResult } from '../../../base/ui/TypedField.tsx';
import { listOf, withValue } from './document.ts';
import { SettingFields, type Change } from './SettingFields.tsx';
import { countRequests, shownValue } from './values.ts';
import { Switch } from '../../../base/ui/Switch.tsx';
import { option } from '../../../base/ui/option.tsx';

type Props = {
  readonly shape: Declarations[string];
  readonly value: Json | undefined;
  readonly change: Change;
  /** Distinguishes these fields from others with the same names. */
  readonly whose?: string | undefined;
};

function PlainField({ id, shape, value, change, whose }: Props & { readonly id: string }): ReactNode {
  const values = value === undefined ? {} : { [id]: value };
  return <SettingFields settings={{ [id]: shape }} values={values} whose={whose} change={(_key, to) => change(to)} />;
}

type SwitchProps = { readonly name: string; readonly isOn: boolean; readonly toggle: () => void };

function SwitchRow({ name, isOn, toggle }: SwitchProps): ReactNode {
  return (
    <label className="settingrow">
      <span>{name}</span>
      <Switch isOn={isOn} change={toggle} />
    </label>
  );
}

const WORK_FORMS = ['mean', 'percentiles', 'histogram'] as const;
const USUAL_PERCENTILES = ['p50', 'p90', 'p99', 'p99.9'];
const time = { type: 'duration', optional: true } as const;

export function WorkFields({ shape, value, change, whose }: Props): ReactNode {
  const text = useText();
  const given = objectIn(value);
  const buckets = ['histogram', 'cumulative'].find((key) => key in given);
  const form = buckets ? 'histogram' : isObject(value) ? 'percentiles' : 'mean';
  const typical = shownValue(shape, 'work', isObject(value) ? given['p50'] : value);
  const longer = shownValue(shape, 'work', 5 * (readQuantity(typical, 'duration') ?? 0));
  const examples: JsonObject = {
    mean: typical,
    percentiles: { p50: typical, p99: longer },
    histogram: { histogram: { [typical]: 50, [longer]: 50 } },
  };
  const keys = [...new Set([...USUAL_PERCENTILES, ...Object.keys(given)])];
  const named = (name: string): string => (whose ? `${name}, ${whose}` : name);
  return (
    <>
      {form === 'mean' ? <PlainField id="work" shape={shape} value={value} whose={whose} change={change} /> : null}
      {form === 'percentiles' ? (
        <SettingFields
          settings={Object.fromEntries(keys.map((key) => [key, time]))}
          values={given}
          whose={whose}
          shown={keys.length}
          change={(key, inner) => change(withValue(given, [key], inner))}
        />
      ) : null}
      {buckets ? (
        <Buckets
          name={named(text('system.work.buckets'))}
          value={objectIn(given[buckets])}
          change={(inner) => change({ [buckets]: inner })}
        />
      ) : null}
      <label className="settingrow">
        <span>{text('system.work.form')}</span>
        <select
          className="field"
          aria-label={named(text('system.work.form'))}
          value={form}
          onChange={({ target }) => change(examples[target.value])}
        >
          {WORK_FORMS.map((each) => option(each, text(`system.work.${each}`)))}
        </select>
      </label>
    </>
  );
}

type BucketsProps = { readonly name: string; readonly value: JsonObject; readonly change: (value: JsonObject) => void };

function Buckets({ name, value, change }: BucketsProps): ReactNode {
  const text = useText();
  const read = (typed: string): ParseResult<JsonObject> => {
    const pairs = typed.split(/[,，]/).map((pair) => /^\s*([^\s:]+)\s*[:：]\s*(\d+(?:\.\d+)?)\s*$/.exec(pair));
    if (pairs.includes(null)) return { problem: text('system.work.buckets.how') };
    return { value: Object.fromEntries(pairs.map((pair) => [pair![1], Number(pair![2])])) };
  };
  const shown = Object.entries(value).map(([bound, count]) => `${bound}: ${JSON.stringify(count)}`);
  return (
    <label className="settingrow wide">
      <span>{text('system.work.buckets')}</span>
      <TypedField name={name} shown={shown.join(', ')} read={read} change={change} />
    </label>
  );
}

const POINTS_APART = 10e9;

export function RateFields({ shape, value, change }: Props): ReactNode {
  const text = useText();
  const points = Array.isArray(value) ? listOf(value).map(objectIn) : null;
  const rate = shownValue(shape, 'rate', points ? points.at(-1)?.['rate'] : value);
  const lastAt = readQuantity(shownValue(time, 'at', points?.at(-1)?.['at']), 'duration') ?? 0;
  const next = { at: shownValue(time, 'at', lastAt + POINTS_APART), rate };
  return (
    <div className="settingitems">
      {points ? null : <PlainField id="rate" shape={shape} value={value} change={change} />}
      <SwitchRow
        name={text('system.curve')}
        isOn={points !== null}
        toggle={() => change(points ? rate : [{ at: '0s', rate }, next])}
      />
      {points?.map((point, at) => {
        const name = text('system.curve.point', { number: at + 1 });
        return (
          // oxlint-disable-next-line react/no-array-index-key -- the time is being edited
          <div key={at} className="item">
            <div>
              <SettingFields
                settings={{ at: time, rate: shape }}
                values={point}
                whose={name}
                change={(key, inner) => change(points.with(at, { ...point, [key]: inner ?? 0 }))}
              />
            </div>
            <IconButton
              icon="close"
              name={text('system.remove', { name })}
              onClick={() => change(points.length > 1 ? points.toSpliced(at, 1) : rate)}
            />
          </div>
        );
      })}
      {points ? (
        <button type="button" className="act-b" onClick={() => change([...points, next])}>
          {text('system.curve.add')}
        </button>
      ) : null}
    </div>
  );
}

export function CountFields({
  shape,
  value,
  change,
  autoscaling,
}: Props & { readonly autoscaling: Declarations }): ReactNode {
  const text = useText();
  const count = Number((isObject(value) ? value['min'] : value) ?? 1);
  const toggle = (): void => change(isObject(value) ? count : { min: count, max: 3 * count });
  return (
    <div className="settingitems">
      {isObject(value) ? null : <PlainField id="count" shape={shape} value={count} change={change} />}
      <SwitchRow name={text('system.autoscaling')} isOn={isObject(value)} toggle={toggle} />
      {isObject(value) ? (
        <div className="item">
          <div>
            <SettingFields
              settings={autoscaling}
              values={value}
              shown={4}
              change={(key, inner) => change(withValue(value, [key], inner))}
            />
          </div>
        </div>
      ) : null}
    </div>
  );
}

/** The field for a request log. Its file is chosen under Settings, as for every scenario. */
export function LogField({ value, change }: Props): ReactNode {
  const text = useText();
  const open = use(OpenMenuContext);
  const count = countRequests(value);
  return (
    <div className="settingrow">
      <span>{count > 0 ? text('system.log.requests', { count }) : text('system.setting.trace')}</span>
      <button type="button" className="act-b" onClick={() => (count > 0 ? change(undefined) : open('settings'))}>
        {text(count > 0 ? 'system.log.remove' : 'system.log.choose')}
      </button>
    </div>
  );
}
