import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Version } from '../../../core/model/presentation/process-view.ts';
import { nodes } from '../nodes.ts';
import type { Lsa, Message, Request } from './state.ts';
import { notes } from './notes.ts';

/**
 * An LSA's name and sequence number, which the page uses to draw how far the LSA has spread. The name includes the
 * area, because a border router originates a different LSA in each area.
 */
export function versionOfLsa({ origin, sequence, area }: Lsa): Version {
  return [area === undefined ? origin : `${area} ${origin}`, sequence];
}

/** The badge of a router that advertises the maximum cost, so that others route around it. */
export const WITHDRAWN = 'max';

/** How the page draws Link-State routing. */
export const linkStateAppearance: ProtocolAppearance<Message> = {
  spelling: 'Link-State',
  title: { en: 'Link-State', zh: '链路状态' },
  nodes: { ...nodes, segment: { name: 'link-state.node.segment', outline: 'diamond', setting: 'segments' } },
  costs: true,
  // A new router would be in no area.
  members: ({ areas }) => ({ kinds: Array.isArray(areas) && areas.length > 0 ? {} : { router: 'by-itself' } }),
  glyphs: {
    LinkStateUpdate: { shape: 'hexagon', hue: 'teal' },
    LinkStateAck: { shape: 'hexagon', hue: 'teal', hollow: true },
    Database: { shape: 'hexagon', hue: 'teal' },
    DatabaseDescription: { shape: 'hexagon', hue: 'teal' },
    LinkStateRequest: { shape: 'hexagon', hue: 'teal', hollow: true },
    DatabaseAck: { shape: 'hexagon', hue: 'teal', hollow: true },
    Hello: { shape: 'dot', hue: 'slate' },
  },
  asks: [
    {
      id: 'withdraw',
      fields: [],
      offered: ({ glyph, badge }) => glyph === 'router' && badge !== WITHDRAWN,
      request: () => ({ kind: 'withdraw' }),
    },
    { id: 'return', fields: [], offered: ({ badge }) => badge === WITHDRAWN, request: () => ({ kind: 'return' }) },
  ],
  requestText: (request) => (request as Request).kind,
  versionsIn: (message) => (message.kind === 'LinkStateUpdate' ? message.lsas.map(({ lsa }) => versionOfLsa(lsa)) : []),
  pseudocode: true,
  times: ['spfInitial'],
  notes,
};
