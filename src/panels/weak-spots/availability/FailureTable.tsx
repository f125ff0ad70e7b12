import { useState, type KeyboardEvent, type ReactNode } from 'react';
import {
  availabilityWords,
  formatMinutes,
  nameFailure,
} from '../../../../workers/analysis/availability/report/sentences.ts';
import { isDeploy, readPeriod } from '../../../../workers/core/model/stated-failures.ts';
import type { GroupAvailability, ShortForm } from '../../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { listRows, type FailureRow, type Times } from './rows.ts';

type OnChange = (id: string, times: Partial<Times> | null) => void;

type Props = {
  readonly form: ShortForm;
  /** The figures so far, and the failures that they include. */
  readonly figure: GroupAvailability | undefined;
  readonly measured: readonly number[];
  readonly onChange: OnChange;
};

/** The failures with their bad minutes, the worst first. How often and how long are edited in place. */
export function FailureTable({ form, figure, measured, onChange }: Props): ReactNode {
  const [text, words] = [useText(), availabilityWords(useLanguage())];
  const all = listRows(form);
  const [isAdding, setAdding] = useState(all.every(({ index }) => index === null));
  // Holds the rows in place while one is edited.
  const [held, hold] = useState<readonly string[] | null>(null);
  const minutesOf = ({ index }: FailureRow): number | undefined =>
    figure?.failures.find((each) => each.index === index && measured.includes(index))?.badMinutesPerMonth;
  const rankOf = (row: FailureRow): number =>
    held?.indexOf(row.id) ?? (row.index === null ? 1 : -(minutesOf(row) ?? 0));
  const rows = all.filter(({ index }) => isAdding || index !== null).sort((a, b) => rankOf(a) - rankOf(b));
  const healthy = figure?.healthyBadMinutesPerMonth ?? 0;
  const most = Math.max(healthy, ...rows.map((row) => minutesOf(row) ?? 0));
  return (
    <>
      <div
        onFocus={() => hold(rows.map(({ id }) => id))}
        onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || hold(null)}
      >
        <table>
          <thead>
            <tr>
              <th scope="col">{words('availability.column.failure')}</th>
              <th scope="col">{text('failures.every')}</th>
              <th scope="col">{text('failures.for')}</th>
              <th scope="col">{words('availability.column.minutes')}</th>
            </tr>
          </thead>
          <tbody>
            {healthy > 0 ? (
              <tr>
                <Name colSpan={3} name={words('availability.healthy')} share={healthy / most} />
                <td>{formatMinutes(healthy)}</td>
              </tr>
            ) : null}
            {rows.map((row) => (
              <Row key={row.id} row={row} minutes={minutesOf(row)} most={most} onChange={onChange} />
            ))}
          </tbody>
        </table>
      </div>
      {all.some(({ index }) => index === null) && all.some(({ index }) => index !== null) ? (
        <button type="button" className="btn ghost" aria-expanded={isAdding} onClick={() => setAdding(!isAdding)}>
          {text(isAdding ? 'failures.fewer' : 'failures.add')}
        </button>
      ) : null}
    </>
  );
}

type NameProps = {
  readonly name: string;
  readonly share: number;
  readonly colSpan?: number;
  readonly children?: ReactNode;
};

function Name({ name, share, colSpan, children }: NameProps): ReactNode {
  return (
    <th scope="row" colSpan={colSpan}>
      {name}
      {share > 0.005 ? <i style={{ width: `${100 * share}px` }} /> : null}
      {children}
    </th>
  );
}

function findMistake({ every, for: length }: Times) {
  if ([every, length].some((time) => time !== '' && readPeriod(time) === null)) return 'failures.unit';
  return (readPeriod(length) ?? 0) >= (readPeriod(every) ?? Infinity) ? 'failures.longer' : null;
}

/** What is typed into a field. It gives way whenever the design has another value, as after Undo. */
function useDraft(value: string) {
  const [draft, setDraft] = useState({ over: value, text: value });
  if (draft.over !== value) setDraft({ over: value, text: value });
  return [draft.text, (text: string) => setDraft({ over: value, text })] as const;
}

type RowProps = {
  readonly row: FailureRow;
  readonly minutes: number | undefined;
  readonly most: number;
  readonly onChange: OnChange;
};

function Row({ row, minutes, most, onChange }: RowProps): ReactNode {
  const [text, name] = [useText(), nameFailure(row, useLanguage())];
  const [[every, setEvery], [length, setLength]] = [useDraft(row.every), useDraft(row.for)];
  const [isLeft, setLeft] = useState(false);
  const times = { every: every.trim(), for: length.trim() };
  const keys = isDeploy(row.fault) ? (['every'] as const) : (['every', 'for'] as const);
  const isFilled = keys.every((key) => times[key] !== '');
  const isHalf = row.index !== null && times.every !== '' && !isFilled;
  const mistake = findMistake(times) ?? (isHalf ? 'failures.unit' : null);
  const commit = (): void => {
    setLeft(true);
    if (mistake || keys.every((key) => times[key] === row[key])) return;
    if (times.every === '' && row.index !== null) onChange(row.id, null);
    else if (isFilled) onChange(row.id, Object.fromEntries(keys.map((key) => [key, times[key]])));
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (key === 'Enter') commit();
    if (key !== 'Escape') return;
    setEvery(row.every);
    setLength(row.for);
  };
  const isWrong = isLeft && mistake !== null;
  return (
    <tr>
      <Name name={name} share={(minutes ?? 0) / most}>
        {isWrong ? <span role="alert">{text(mistake)}</span> : null}
      </Name>
      {(['every', 'for'] as const).map((key) => (
        <td key={key}>
          {keys.some((each) => each === key) ? (
            <input
              aria-label={`${name}: ${text(`failures.${key}`)}`}
              aria-invalid={isWrong}
              placeholder="?"
              value={key === 'every' ? every : length}
              onChange={({ target }) => {
                setLeft(false);
                (key === 'every' ? setEvery : setLength)(target.value);
              }}
              onBlur={commit}
              onKeyDown={onKeyDown}
            />
          ) : null}
        </td>
      ))}
      <td>{row.index === null ? null : minutes === undefined ? '…' : formatMinutes(minutes)}</td>
    </tr>
  );
}
