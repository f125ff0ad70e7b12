import type { ReactNode } from 'react';
import type { Course } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { timerLine } from '../caption/describe.ts';
import { formatNumber } from '../../base/i18n/format.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { layerName } from './reasons.ts';

type Part = { readonly name: ReactNode; readonly time: Nanoseconds };

/** The parts in tenths of a millisecond, rounded so that they add up to the rounded total. */
function tenthsOf(parts: readonly Part[]): readonly number[] {
  const tenths = (time: Nanoseconds): number => Math.round(time / 1e5);
  let sum = 0;
  return parts.map(({ time }) => {
    const before = tenths(sum);
    sum += time;
    return tenths(sum) - before;
  });
}

/** The breakdown of an operation's latency: waits and delays, and their sum. */
export function LatencyBreakdown({ course }: { readonly course: Course }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const parts: readonly Part[] = [
    ...course.waits.map((wait) => {
      const line = timerLine(wait, 'next');
      return {
        name: (
          <>
            <small>{layerName(wait.process, language)}</small>
            {line ? <Text id={line.key} args={line.args} /> : wait.timer}
          </>
        ),
        time: wait.to - wait.from,
      };
    }),
    ...(['propagation', 'transmission', 'queueing', 'rest'] as const).map((part) => ({
      name: text(`why.spent.${part}`),
      time: course[part],
    })),
  ];
  const tenths = tenthsOf(parts);
  return (
    <section className="spent">
      <h3>
        {text('why.spent')}
        <span>ms</span>
      </h3>
      <dl>
        {parts.map(({ name }, at) =>
          tenths[at] === 0 ? null : (
            <div key={at}>
              <dt>{name}</dt>
              <dd>{formatNumber(tenths[at]! / 10)}</dd>
            </div>
          ),
        )}
        <div className="whole">
          <dt>{text('why.spent.whole')}</dt>
          <dd>{formatNumber(Math.round((course.to - course.from) / 1e5) / 10)}</dd>
        </div>
      </dl>
      <p className="ways">
        <span className="taken">{text('why.taken')}</span>
        {course.lost.length > 0 ? <span className="lost">{text('why.lost')}</span> : null}
      </p>
    </section>
  );
}
