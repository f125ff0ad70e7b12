import type { ReactNode } from 'react';
import type { WorkReport } from '../../../../workers/core/model/headline.ts';
import { MILLISECOND } from '../../../../workers/core/model/time.ts';
import { formatDuration } from '../../../base/i18n/format.ts';
import { useText } from '../../../base/i18n/text.ts';

type Props = { readonly name: string; readonly group: WorkReport['groups'][number] | undefined };

/** An endpoint's name with its p99 in the trailing window, or with the share of its requests that fail there. */
export function EndpointFigures({ name, group }: Props): ReactNode {
  const text = useText();
  const { reliability = null, delayP99Ms = null } = group?.recent ?? {};
  const isFailing = reliability !== null && reliability < 0.995;
  return (
    <>
      <span>{name}</span>{' '}
      {isFailing ? (
        <span className="failing">
          {text('system.endpoint.failing', { percent: Math.round(100 * (1 - reliability)) })}
        </span>
      ) : (
        <span>
          {delayP99Ms === null ? '–' : `p99 ${formatDuration(Number(delayP99Ms.toPrecision(3)) * MILLISECOND)}`}
        </span>
      )}
    </>
  );
}
