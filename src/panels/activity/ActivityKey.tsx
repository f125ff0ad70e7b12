import type { ReactNode, Ref } from 'react';
import type { ActivityRow } from '../../../workers/core/model/presentation/chart.ts';
import { hasText, useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import type { TextKey } from '../../base/i18n/keys.ts';

type Props = { readonly ref?: Ref<HTMLDivElement>; readonly session: Session; readonly rows: readonly ActivityRow[] };

/**
 * The legend of hatching, colour and crosses, in the terms of the protocol or its family. It also defines the hatching
 * pattern.
 */
export function ActivityKey({ ref, session, rows }: Props): ReactNode {
  const text = useText();
  const { processes, family } = session.store.getState().info.scenario;
  const protocolTextKey = (kind: string): TextKey | undefined =>
    [...processes.map(({ protocol }) => protocol), family].map((name) => `${name}.activity.${kind}`).find(hasText);
  const entry = (kind: string, name: TextKey | undefined): ReactNode =>
    name && (
      <span>
        <svg width={22} height={12} aria-hidden="true">
          <g className={kind}>
            {kind === 'pauses' ? <path d="M1 6H21" /> : <rect x={1} y={1} width={20} height={10} rx={2} />}
          </g>
        </svg>
        {text(name)}
      </span>
    );
  return (
    <div ref={ref} className="legend activitykey">
      <svg width={0} height={0} aria-hidden="true">
        <pattern id="activity-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path d="M0 0V6" />
        </pattern>
      </svg>
      {entry('waits', protocolTextKey('waits') ?? 'activity.waits')}
      {entry('pauses', protocolTextKey('pauses'))}
      {entry('works', protocolTextKey('works') ?? 'activity.works')}
      {entry('held', protocolTextKey('held'))}
      {rows.some(({ ladder }) => ladder) ? (
        <span title={text('activity.band.how')}>
          <svg width={22} height={12} aria-hidden="true" className="ladder">
            <path className="band" d="M1 1h10l10 10h-10z" />
          </svg>
          {text('activity.band')}
        </span>
      ) : null}
      <span>
        <svg width={12} height={12} aria-hidden="true">
          <path className="cross" d="M2 2L10 10M10 2L2 10" />
        </svg>
        {text(protocolTextKey('lost') ?? 'activity.lost')}
      </span>
    </div>
  );
}
