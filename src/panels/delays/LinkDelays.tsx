import type { ReactNode } from 'react';
import { SECOND } from '../../../workers/core/model/time.ts';
import type { LinkId } from '../../../workers/core/model/topology.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { formatBandwidth, formatCount, formatDuration, formatPercent } from '../../base/i18n/format.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { useDetours } from './detours.ts';
import { DelayParts, formatParts, sumOf } from './DelayParts.tsx';

type Props = { readonly session: Session; readonly link: LinkId };

/** The mean delay of a packet on a link so far, in each direction. */
export function LinkDelays({ session, link }: Props): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const ways = useMeasures(session)?.delays?.links.filter((each) => each.link === link) ?? [];
  const longest = Math.max(1, ...ways.map(sumOf));
  return (
    <>
      <ul className="linkdelays k-blue">
        {ways.map((way) => (
          <li key={way.from}>
            <p>
              {names.node(way.from)} → {names.node(way.to)} <span>{text('delays.mean', { count: way.packets })}</span>
            </p>
            <svg width="100%" height="16" aria-hidden="true">
              <DelayParts delay={way} longest={longest} />
            </svg>

            <p>
              <Text id="caption.receive.why" args={formatParts(way)} />
            </p>
          </li>
        ))}
      </ul>
      <LinkSums session={session} link={link} />
      <WhatACutMoves session={session} link={link} />
    </>
  );
}

/** Throughput and reliability of a link so far, both directions together. */
function LinkSums({ session, link }: Props): ReactNode {
  const { delays, time = 0 } = useMeasures(session) ?? {};
  const ways = delays?.links.filter((each) => each.link === link) ?? [];
  if (!ways[0] || time === 0) return null;
  const { lost } = ways[0];
  const bytes = ways.reduce((sum, way) => sum + way.bytes, 0);
  const sent = ways.reduce((sum, way) => sum + way.packets, 0);
  return (
    <div className="linkdelays detours">
      <p>
        <Text
          id="delays.throughput"
          args={{
            bytes: formatCount(bytes),
            time: formatDuration(time),
            rate: formatBandwidth((8 * bytes * SECOND) / time),
          }}
        />
      </p>
      <p>
        <Text id="delays.reliability" args={{ sent, lost, part: formatPercent(Math.max(0, sent - lost) / sent) }} />
      </p>
    </div>
  );
}

/** The maximum number of detour links that are named. */
const NAMED = 3;

/** Where a cut would reroute the current traffic, in a run that declares its flows. */
function WhatACutMoves({ session, link }: Props): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const { gains = [], stranded = 0 } = useDetours(session, link) ?? {};
  const links = gains.slice(0, NAMED).map(({ link: id, more }) => `${names.link(id)} +${percent(more)}%`);
  return (
    <>
      {links.length > 0 ? <p className="detours">{text('delays.detours', { links: links.join(', ') })}</p> : null}
      {percent(stranded) > 0 ? <p className="detours">{text('delays.stranded', { part: percent(stranded) })}</p> : null}
    </>
  );
}

const percent = (part: number): number => Math.round(100 * part);
