import type { ReactNode } from 'react';
import type { Search, SearchedNode } from '../../../../workers/core/model/presentation/process-view.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import { useText } from '../../../base/i18n/text.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import type { Session } from '../../../run/state/types.ts';
import { searchIn } from '../../scene/node-status.ts';
import { lengthText } from './format.ts';
import './search.css';

const standings = ['settled', 'queued', 'unfound'] as const;

/** The running nodes of a search in their order: settled, in the queue, not found yet. */
export function SearchStrip({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const frame = useFrame(session);
  const search = frame && searchIn(frame);
  if (!search) return null;
  const down = new Set(frame.nodes.flatMap(({ spec, up }) => (up ? [] : spec.id)));
  return (
    <div className="searchstrip">
      {standings.map((standing) => {
        const nodes = search.nodes.filter((node) => node.standing === standing && !down.has(node.node));
        if (nodes.length === 0) return null;
        return (
          <section key={standing} data-standing={standing}>
            <h3>
              {text(`search.${standing}`)} {standing === 'unfound' ? null : <em>{text(`search.${standing}.order`)}</em>}
            </h3>
            <ol>
              {nodes.map((node) => (
                <SearchedItem key={node.node} session={session} node={node} search={search} />
              ))}
            </ol>
          </section>
        );
      })}
    </div>
  );
}

type ItemProps = { readonly session: Session; readonly node: SearchedNode; readonly search: Search };

function SearchedItem({ session, node: { node, distance, standing }, search: { tried } }: ItemProps): ReactNode {
  const changed = tried?.outcome === 'taken' && tried.to === node;
  const names = sessionNames(session);
  return (
    <li
      className={`${standing}${changed ? ' now' : ''}`}
      onPointerEnter={() => names.light?.(node)}
      onPointerLeave={() => names.light?.(null)}
    >
      <b>{names.node(node)}</b>
      <span>
        {changed && tried.known !== null ? <s>{lengthText(tried.known)}</s> : null} {lengthText(distance)}
      </span>
    </li>
  );
}
