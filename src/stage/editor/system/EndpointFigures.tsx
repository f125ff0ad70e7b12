import type { ReactNode } from 'react';
import type { WorkReport } from '../../../../workers/core/model/headline.ts';
import { MILLISECOND } from '../../../../workers/core/model/time.ts';
import { formatDuration } from '../../../base/i18n/format.ts';
import { useText } from '../../../base/i18n/text.ts';

type Props = { readonly name: string; readonly group: WorkReport['groups'][number] | undefined };

/** An endpoint's name with its p99 in the strip's period, or with the number of its requests that failed in it. */
export function EndpointFigures({ name, group }: Props): ReactNode {
  const text = useText();
  const { failed = 0, delayP99Ms = null } = group?.recent ?? {};
  return (
    <>
      <span>{name}</span>{' '}
      {failed > 0 ? (
        <span className="failing">{text('system.failing.requests', { count: failed })}</span>
      ) : (
        <span>
          {delayP99Ms === null ? '–' : `p99 ${formatDuration(Number(delayP99Ms.toPrecision(3)) * MILLISECOND)}`}
        </span>
      )}
    </>
  );
}
