import { Fragment, type ReactNode } from 'react';
import type { Declarations } from '../../../../workers/service/contract.ts';
import {
  validateValue,
  formatMisfitArgs,
  type Fields,
  type Range,
  type Shape,
} from '../../../../workers/core/model/setting.ts';
import { writeDuration } from '../../../../workers/core/model/time.ts';
import { objectIn, type Json, type JsonObject } from '../../../../workers/core/util/json.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { translate, useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import type { ParseResult } from '../../../base/ui/TypedField.tsx';
import { freeName, listOf, withValue } from './document.ts';
import { choiceLabel, settingName } from './names.ts';
import { PinButton } from './PinButton.tsx';
import { isRange, shownValue, typedValue } from './values.ts';
import { SettingInput } from '../../../base/ui/SettingInput.tsx';
import { splitList } from '../../../../workers/core/model/units.ts';

/** Undefined removes a value, so that its default applies. */
export type Change = (value: Json | undefined) => void;

type FieldProps<Of = Shape> = {
  readonly shape: Of & { readonly default?: Json };
  /** The setting's key in the text. */
  readonly id: string;
  readonly name: string;
  readonly value: Json | undefined;
  readonly change: Change;
};

type Props = {
  readonly settings: Declarations | Fields;
  readonly values: JsonObject;
  readonly change: (key: string, value: Json | undefined) => void;
  /** Distinguishes these fields from others with the same names. */
  readonly whose?: string | undefined;
  /** The number of fields that are shown before "more". */
  readonly shown?: number;
  /** The settings whose fields are blank, since they stand for several values. */
  readonly mixed?: readonly string[];
  /** Custom elements that replace a setting's default field. */
  readonly replaced?: { readonly [key: string]: ReactNode } | undefined;
};

export function SettingFields({ settings, values, change, whose, shown = 5, mixed, replaced = {} }: Props): ReactNode {
  const text = useText();
  const fields = Object.entries(settings).map(([id, shape]) => {
    const isMixed = mixed?.includes(id);
    if (!isMixed && Object.hasOwn(replaced, id)) return <Fragment key={id}>{replaced[id]}</Fragment>;
    const name = whose === undefined ? settingName(id) : `${settingName(id)}, ${whose}`;
    const props = {
      id,
      name,
      value: isMixed ? '' : values[id],
      change: (value: Json | undefined) => change(id, value),
    };
    if (shape.type === 'object' && shape.list) return <Items key={id} shape={shape} {...props} />;
    return isRange(shape) ? (
      <div key={id} className="pinrow">
        <label className="settingrow" title={id}>
          <span>{settingName(id)}</span>
          <Field shape={shape} {...props} />
        </label>
        {whose === undefined ? <PinButton id={id} /> : null}
      </div>
    ) : null;
  });
  return (
    <>
      {fields.slice(0, shown)}
      {fields.length > shown ? (
        <details>
          <summary>{text('system.more', { count: fields.length - shown })}</summary>
          {fields.slice(shown)}
        </details>
      ) : null}
    </>
  );
}

function Field({ shape, id, name, value, change }: FieldProps<Range>): ReactNode {
  const shown = shownValue(shape, id, value);
  const read = (typed: string): ParseResult<Json | undefined> => {
    if (typed.trim() === '') return { value: undefined };
    const items = (shape.list ? splitList(shape, typed) : [typed]).map((item) =>
      typedValue(shape, id, item.trim(), shown),
    );
    const [written, plain] = [0, 1].map((side) => (shape.list ? items.map((item) => item[side]!) : items[0]![side]!));
    const misfit = validateValue(shape, plain!, name, null);
    return misfit
      ? { problem: translate(runtimeKey(misfit.key), formatMisfitArgs(misfit, writeDuration)) }
      : { value: written };
  };
  return (
    <SettingInput
      range={shape}
      shown={shown}
      choiceName={(choice) => choiceLabel(id, choice)}
      name={name}
      read={read}
      change={change}
    />
  );
}

/** A list of named things, such as topics, or queues with their bindings. */
function Items({ shape, id, name, value, change }: FieldProps<{ readonly fields: Fields }>): ReactNode {
  const text = useText();
  const items = listOf(value).map(objectIn);
  const nameOf = (item: JsonObject): string => shownValue({ type: 'text' }, 'name', item['name']);
  const added = { name: freeName(id.replace(/s$/, ''), (each) => items.some((item) => nameOf(item) === each)) };
  return (
    <div className="settingitems">
      <div className="settingrow">
        <span>{name}</span>
        <IconButton
          icon="plus"
          name={text('system.add-to', { list: name })}
          onClick={() => change([...items, 'name' in shape.fields ? added : {}])}
        />
      </div>
      {items.map((item, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- the name is being edited
        <div key={at} className="item">
          <div>
            <SettingFields
              settings={shape.fields}
              values={item}
              whose={nameOf(item)}
              shown={3}
              change={(key, inner) => change(items.with(at, withValue(item, [key], inner)))}
            />
          </div>
          <IconButton
            icon="close"
            name={text('system.remove', { name: nameOf(item) })}
            onClick={() => change(items.length > 1 ? items.toSpliced(at, 1) : undefined)}
          />
        </div>
      ))}
    </div>
  );
}
