import { useEffect, type ReactNode, type RefObject } from 'react';
import type { DataRoute } from '../../../../workers/core/model/presentation/chart.ts';
import { useText } from '../../../base/i18n/text.ts';
import { useMeasures } from '../../../run/state/measures.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import type { Session } from '../../../run/state/types.ts';
import './route.css';

type Props = { readonly session: Session; readonly stage: RefObject<HTMLElement | null> };

/** Colours the route that the run's data takes, and dashes the route that it took before the last intervention. */
export function StageRoute({ session, stage }: Props): ReactNode {
  const route = useMeasures(session)?.route;
  // Each measurement has a new object, and the stage may have new elements by then.
  useEffect(() => markRoute(stage.current, route), [route, stage]);
  useEffect(() => () => markRoute(stage.current, undefined), [stage]);
  return null;
}

function markRoute(stage: HTMLElement | null, route: DataRoute | undefined): void {
  for (const { dataset } of stage?.querySelectorAll<SVGGElement>('g[data-link], g[data-node]') ?? []) {
    const role = route && roleOnRoute(route, dataset);
    if (role === undefined) delete dataset['route'];
    else if (dataset['route'] !== role) dataset['route'] = role;
  }
}

function roleOnRoute({ from, to, links, nodes, earlier }: DataRoute, { link, node }: DOMStringMap): string | undefined {
  if (link !== undefined) return links.includes(link) ? 'used' : earlier.includes(link) ? 'earlier' : undefined;
  return node === from || node === to ? 'end' : node !== undefined && nodes.includes(node) ? 'used' : undefined;
}

/** The route's lines in the legend. */
export function RouteKey({ session }: Pick<Props, 'session'>): ReactNode {
  const text = useText();
  const route = useMeasures(session)?.route;
  if (!route) return null;
  const { nodes } = session.store.getState().info.scenario.topology;
  const nameNode = (id: string): string => nodes.find((node) => node.id === id)?.name ?? sessionNames(session).node(id);
  return (
    <>
      <span>
        <i className="kt route" />
        {text('stage.key.route', { source: nameNode(route.from), destination: nameNode(route.to) })}
      </span>
      {route.earlier.length > 0 ? (
        <span>
          <i className="kt route earlier" />
          {text('stage.key.route.earlier')}
        </span>
      ) : null}
    </>
  );
}
