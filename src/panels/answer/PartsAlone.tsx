import { useCallback, type ReactNode } from 'react';
import { describeCondition } from '../../../workers/core/model/condition.ts';
import { formatFigure } from '../../../workers/core/model/presentation/answer.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import type { BranchAnswer, PartAlone } from '../../../workers/service/contract.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { useRunBranch } from '../../run/state/useRunBranch.ts';

type Props = { readonly session: Session; readonly answer: BranchAnswer };

/** Where an action hits several parts, what each part's share does alone. It is asked for once the answer is there. */
export function PartsAlone({ session, answer: { without, until } }: Props): ReactNode {
  const text = useText();
  const { run, branch } = useRunBranch(session);
  const ask = useCallback(
    () => session.simulator.partsAlone(run, branch, { without, until }),
    [session, run, branch, without, until],
  );
  const parts = useAsync(session, ask);
  if (!parts?.length) return null;
  const harmful = parts.filter(({ harmed }) => harmed > 0);
  if (harmful.length === 0) return <p className="hint">{text('answer.alone.none')}</p>;
  const others = parts.slice(harmful.length);
  return (
    <table className="partsalone">
      <caption>{text('answer.alone')}</caption>
      <tbody>
        {harmful.map((part) => (
          <PartRow key={part.target} part={part} />
        ))}
        {others.length === 0 ? null : (
          <tr className="harmless" title={others.map(({ target }) => target).join(', ')}>
            <th scope="row">
              {others.length === 1 ? others[0]!.target : text('answer.alone.others', { count: others.length })}
            </th>
            <td>0</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

function PartRow({ part: { target, units, conditions } }: { readonly part: PartAlone }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const lines = conditions.slice(0, 1).map((period) => {
    const condition = period.part === target ? period.text[language] : describeCondition(period, language);
    if (period.to === null) return condition;
    return text('answer.alone.for', { condition, time: formatFigure('Ms', (period.to - period.from) / MILLISECOND) });
  });
  return (
    <tr>
      <th scope="row">
        {target}
        <small>{keepUnits(lines.join())}</small>
      </th>
      <td>
        {units.map(({ count, name }) => (
          <div key={name.en}>
            {text('answer.alone.count', { count: formatFigure('', count), name: name[language] })}
          </div>
        ))}
      </td>
    </tr>
  );
}
