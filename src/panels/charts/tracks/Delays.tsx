import { useState, type ReactNode } from 'react';
import type { Delays as DelaysOfRun } from '../../../../workers/core/model/presentation/chart.ts';
import { formatAmount } from '../amounts.ts';
import { DelayParts, sumOf } from '../../delays/DelayParts.tsx';
import { formatCount } from '../../../base/i18n/format.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import { Text } from '../../../base/i18n/Text.tsx';
import { useText } from '../../../base/i18n/text.ts';
import type { Session } from '../../../run/state/types.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { NumberTable, TableToggle } from '../NumberTable.tsx';

/** The maximum number of links drawn. The table lists all. */
const SHOWN = 6;

const parts = ['queueing', 'transmission', 'propagation'] as const;

/** The packets' delay per link and end to end: queueing is hatched, transmission solid, propagation pale. */
export function Delays({ session, delays }: { readonly session: Session; readonly delays: DelaysOfRun }): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const [asTable, setAsTable] = useState(false);
  const { finding, sum, links, whole } = delays;
  const title = text(runtimeKey(finding.key), finding.args);
  const shown = links.slice(0, SHOWN);
  const longest = Math.max(1, ...shown.map(sumOf));
  const way = ({ from, to }: DelaysOfRun['links'][number]): string => `${names.node(from)} → ${names.node(to)}`;
  return (
    <figure className="delays k-blue">
      <figcaption>
        <h2>{title}</h2>
        <TableToggle title={title} asTable={asTable} change={setAsTable} />
      </figcaption>
      {asTable ? (
        <NumberTable
          columns={[
            text('tracks.link'),
            text('tracks.packets'),
            ...parts.map((part) => text(`inspector.packet.${part}`)),
          ]}
          rows={links.map((link) => ({
            name: way(link),
            cells: [formatCount(link.packets), ...parts.map((part) => formatAmount(link[part], 'time'))],
          }))}
        />
      ) : (
        <ul aria-hidden="true">
          {shown.map((link) => (
            <li key={`${link.link} ${link.from}`}>
              <span>{way(link)}</span>
              <svg width="100%" height="16">
                <DelayParts delay={link} longest={longest} />
              </svg>
              <b>{formatAmount(sumOf(link), 'time')}</b>
            </li>
          ))}
        </ul>
      )}
      <p className="delaywhole">
        <span>{text('tracks.end-to-end')}</span> <b>{formatAmount(sumOf(whole), 'time')}</b>
      </p>
      <p>
        <Text id={runtimeKey(sum.key)} args={sum.args ?? {}} />
      </p>
    </figure>
  );
}
