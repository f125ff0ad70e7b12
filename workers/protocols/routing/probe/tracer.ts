import type { WorldView } from '../../../core/model/invariant.ts';
import { originalPacketId } from '../../../core/model/packet.ts';
import type { UnitTrace, Tracer } from '../../../core/model/presentation/tracer.ts';
import { tableGet } from '../../../core/util/table.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import type { Config } from './state.ts';

type Hop = { readonly node: string; readonly to: string; readonly link: string };

const isRouted = ({ node, to, link }: Hop, worldView: WorldView): boolean =>
  tableGet(worldView.routes(node), to)?.next.some((next) => next.link === link) ?? false;

/** Whether a route still uses a broken link although another path exists. Without one, a new route would not help. */
const isStale = (hop: Hop, worldView: WorldView): boolean =>
  isRouted(hop, worldView) &&
  !worldView.isLinkUsable(hop.link, hop.node) &&
  reachableNodes(worldView)(hop.node).has(hop.to);

/** Follows a probe or ping by its first packet `key`. If a stale route loses it, goes on until that route is gone. */
function trace(key: string): UnitTrace {
  const packets = new Set([key]);
  const isOwn = (packet: string): boolean => packets.has(packet) || packets.has(originalPacketId(packet));
  const way: string[] = [];
  let stale: Hop | undefined;
  return {
    read(notes, { node, input, effects }, worldView) {
      const sent = effects.filter((effect) => 'flight' in effect);
      if ('packet' in input ? isOwn(input.packet) : sent.some(({ packet }) => packet === key)) {
        for (const { packet, to, flight } of sent) {
          const hop = { node: node!, to, link: flight?.link ?? '' };
          packets.add(packet);
          way.push(hop.node);
          if (isStale(hop, worldView)) stale = hop;
        }
        const loop = way.slice(way.findLastIndex((each) => each === node));
        if (input.kind === 'drop' && input.reason === 'ttl' && loop.length > 1) {
          return [{ key: 'route.loop', args: { node: loop } }];
        }
        return stale && input.kind === 'drop' ? [{ key: 'route.stale', args: stale }] : notes;
      }
      const hop = stale;
      if (!hop) return [];
      const isStillBroken = worldView.isUp(hop.node) && !worldView.isLinkUsable(hop.link, hop.node);
      if (isStillBroken && isRouted(hop, worldView)) return [];
      stale = undefined;
      return isStillBroken ? [{ key: 'route.dropped', args: hop }] : [];
    },
    carries: ({ packet }) => packets.has(packet),
    continuesAfterOutcome: () => stale !== undefined,
  };
}

export const probeTracer: Tracer<Config> = {
  trace,
  roles: { 'route.stale': 'end', 'route.loop': 'end' },
  sentences: {
    'route.stale': {
      en: 'The table of {node} was out of date: its route to {to} still led that way.',
      zh: '{node} 的转发表当时还没更新，去 {to} 仍走这条路。',
    },
    'route.loop': { en: 'The tables of {node} form a routing loop.', zh: '{node} 的转发表构成了路由环路。' },
    'route.dropped': { en: 'Only now does {node} give up that route.', zh: '直到这时，{node} 才放弃这条路由。' },
  },
  requests(node, config, _number, nodes) {
    const to = [config.to, config.from, ...nodes].find((other) => other !== '' && other !== node);
    return to === undefined ? [] : [{ verb: 'ping', value: to, nodeField: 'to', request: { kind: 'ping', to } }];
  },
};
