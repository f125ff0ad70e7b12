import { tableGet } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { forwardingPanel } from '../forwarding-panel.ts';
import type { Message, Request, State } from './state.ts';
import { distanceVectorAppearance } from './appearance.ts';

/** The distance to the followed destination: a number, or ∞ if the route is lost. */
function distanceOf({ id, destination, entries }: State): number | null {
  if (destination === '') return null;
  if (destination === id) return 0;
  const entry = tableGet(entries, destination);
  return entry && entry.ways.length > 0 ? entry.metric : Infinity;
}

export const distanceVectorPresenter: Presenter<State, Message, Request> = {
  ...distanceVectorAppearance,
  project(state) {
    const distance = distanceOf(state);
    const numbers = { routes: state.routes.size, untold: state.untold.length };
    if (distance === null) return { glyph: 'router', numbers };
    return {
      glyph: 'router',
      badge: {
        key: 'distance-vector.badge',
        args: { to: state.destination, distance: distance === Infinity ? '∞' : distance },
      },
      arrows: [
        { name: 'next-hop', to: tableGet(state.entries, state.destination)?.ways.map(({ node }) => node) ?? [] },
      ],
      numbers: distance === Infinity ? numbers : { ...numbers, distance },
    };
  },
  panels: ({ routes, previous }) => [forwardingPanel(routes, previous)],
};
