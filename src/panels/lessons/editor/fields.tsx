import { useEffect, useRef, type ReactNode } from 'react';
import type { Address } from '../../../../workers/core/model/intervention.ts';
import {
  LESSON_TEXT_MAX,
  textInLanguage,
  type LessonText,
} from '../../../../workers/core/model/presentation/lesson.ts';
import { parseDuration, writeDuration } from '../../../../workers/core/model/time.ts';
import { formatInstant } from '../../../base/i18n/format.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { Icon } from '../../../base/ui/icons.tsx';
import { TypedField, type ParseResult } from '../../../base/ui/TypedField.tsx';
import { option } from '../../../base/ui/option.tsx';
import { addressAt } from '../../../run/state/branches.ts';
import type { Session } from '../../../run/state/types.ts';
import { rewritten } from './draft.ts';
import { MenuButton } from '../../../base/ui/MenuButton.tsx';
import { readBareNumber, readCount } from '../../../../workers/core/model/quantity.ts';

type TextProps = {
  readonly label: string;
  readonly value: LessonText;
  readonly change: (value: LessonText) => void;
  /** Takes the focus while it is empty. */
  readonly isFirst?: boolean;
};

export function TextField({ label, value, change, isFirst = false }: TextProps): ReactNode {
  const language = useLanguage();
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    if (isFirst && field.current?.value === '') field.current.focus();
  }, [isFirst]);
  return (
    <label className="lessonfield">
      <span>{label}</span>
      <textarea
        ref={field}
        rows={2}
        maxLength={LESSON_TEXT_MAX}
        value={textInLanguage(language, value)}
        onChange={(event) => change(rewritten(value, language, event.target.value))}
      />
    </label>
  );
}

export function LineField({ label, value, change }: TextProps): ReactNode {
  const language = useLanguage();
  return (
    <input
      type="text"
      autoComplete="off"
      aria-label={label}
      placeholder={label}
      maxLength={LESSON_TEXT_MAX}
      value={textInLanguage(language, value)}
      onChange={(event) => change(rewritten(value, language, event.target.value))}
    />
  );
}

/** Pauses the run. @returns the position of the playhead; null while there is no picture */
export async function playheadAddress(session: Session): Promise<Address | null> {
  const { player, store, chunkLength } = session;
  player.pause();
  const chunk = player.chunk();
  const { branch } = store.getState();
  const chunkOf = async (event: number) =>
    (await session.readChunk(branch, Math.floor(event / chunkLength), 'sought'))!;
  return chunk && addressAt(chunk, player.playhead, chunkOf);
}

type MomentProps = {
  readonly session: Session;
  readonly label: string;
  readonly time: number | undefined;
  readonly change: (at: Address) => void;
};

/** A moment of the run, which is set by putting the playhead there. */
export function MomentField({ session, label, time, change }: MomentProps): ReactNode {
  const text = useText();
  const take = async (): Promise<void> => {
    const at = await playheadAddress(session);
    if (at) change(at);
  };
  return (
    <fieldset className="editrow" aria-label={label}>
      <span className="grow">
        {label} <b>{time === undefined ? '–' : formatInstant(time)}</b>
      </span>
      <button type="button" className="btn" onClick={() => void take()}>
        {text('lesson.editor.here')}
      </button>
    </fieldset>
  );
}

export type Option = readonly [value: string, name: string];

type SelectProps = {
  readonly label: string;
  readonly value: string;
  readonly options: readonly Option[];
  readonly change: (value: string) => void;
};

/** A value that the options lack, as from a lesson that was written by hand, is shown as it is. */
export function Select({ label, value, options, change }: SelectProps): ReactNode {
  const all = options.some(([each]) => each === value) ? options : [[value, value] as const, ...options];
  return (
    <select aria-label={label} value={value} onChange={(event) => change(event.target.value)}>
      {all.map(([each, name]) => option(each, name))}
    </select>
  );
}

type AdderProps = Pick<SelectProps, 'label' | 'options'> & { readonly add: (value: string) => void };

/** A select that adds the chosen option to a list. */
export function Adder({ label, options, add }: AdderProps): ReactNode {
  const items = options.map(([id, name]) => ({ id, name, icon: 'plus', onSelect: () => add(id) }) as const);
  return (
    <MenuButton className="btn ghost" title={label} loadItems={async () => items}>
      <Icon name="plus" size={14} />
      {label}
    </MenuButton>
  );
}

type NumberProps = {
  readonly label: string;
  readonly value: number | undefined;
  readonly change: (value: number | undefined) => void;
  readonly isWhole?: boolean;
};

/** A field for an optional number. */
export function NumberField({ label, value, change, isWhole = false }: NumberProps): ReactNode {
  const text = useText();
  const read = (typed: string): ParseResult<number> => {
    const number = isWhole ? readCount(typed) : readBareNumber(typed);
    return number === null
      ? { problem: text(isWhole ? 'lesson.editor.whole' : 'lesson.editor.number') }
      : { value: number };
  };
  return <OptionalField label={label} shown={value === undefined ? '' : String(value)} read={read} change={change} />;
}

/** A field for an optional duration (ns), typed with its unit. */
export function DurationField({ label, value, change }: Omit<NumberProps, 'isWhole'>): ReactNode {
  const text = useText();
  const read = (typed: string): ParseResult<number> => {
    // A bare number would be nanoseconds, which nobody means.
    const time = readBareNumber(typed, true) ? null : parseDuration(typed);
    return time === null ? { problem: text('lesson.editor.duration') } : { value: time };
  };
  return (
    <OptionalField label={label} shown={value === undefined ? '' : writeDuration(value)} read={read} change={change} />
  );
}

type OptionalProps<Value> = {
  readonly label: string;
  readonly shown: string;
  readonly read: (typed: string) => ParseResult<Value>;
  readonly change: (value: Value | undefined) => void;
};

/** A field whose value is absent while the field is empty. */
export function OptionalField<Value>({ label, shown, read, change }: OptionalProps<Value>): ReactNode {
  const readOptional = (typed: string): ParseResult<Value | undefined> =>
    typed.trim() === '' ? { value: undefined } : read(typed.trim());
  return (
    <span className="editnumber">
      <span aria-hidden="true">{label}</span>
      <TypedField name={label} shown={shown} read={readOptional} change={change} />
    </span>
  );
}
