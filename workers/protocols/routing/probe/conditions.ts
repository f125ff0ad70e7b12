import type { ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { otherEnd, type NodeId } from '../../../core/model/topology.ts';
import { tableGet } from '../../../core/util/table.ts';
import { streamsNow } from './loads.ts';

const noRoute: ConditionKind = {
  name: 'no-route',
  text: { en: 'no route from <n>{from}</n> to <n>{to}</n>', zh: '没有从 <n>{from}</n> 到 <n>{to}</n> 的路由' },
  label: { en: 'no route to <n>{to}</n>', zh: '没有到 <n>{to}</n> 的路由' },
  settings: [],
};

const brokenRoute: ConditionKind = {
  name: 'broken-route',
  text: {
    en: 'the route from <n>{from}</n> does not lead to <n>{to}</n>',
    zh: '<n>{from}</n> 的路由到不了 <n>{to}</n>',
  },
  label: { en: 'route to <n>{to}</n> broken', zh: '到 <n>{to}</n> 的路由已断' },
  settings: [],
};

/** The next hops of a node's table. A node without a table may use any of its links. */
function listNextHops(worldView: WorldView, node: NodeId, to: NodeId) {
  const routes = worldView.routes(node);
  if (routes.size > 0) return tableGet(routes, to)?.next ?? [];
  const links = worldView.links.filter(({ ends }) => ends.includes(node));
  return links.map((link) => ({ link: link.id, node: otherEnd(link, node) }));
}

function canArrive(worldView: WorldView, from: NodeId, to: NodeId): boolean {
  const reached = new Set([from]);
  for (const node of reached) {
    if (node === to) return true;
    for (const next of listNextHops(worldView, node, to)) {
      if (worldView.isLinkUsable(next.link, node)) reached.add(next.node);
    }
  }
  return false;
}

/** Of the routes that streams of probes take. */
export const probeConditions: ConditionFinder = {
  on: ['routes'],
  isSampled: true,
  find: (worldView) =>
    streamsNow(worldView)
      .filter(({ from, to }) => !canArrive(worldView, from, to))
      .map(({ from, to }) => {
        const kind = listNextHops(worldView, from, to).length === 0 ? noRoute : brokenRoute;
        return { kind, nodes: [from], args: { from, to } };
      }),
};
