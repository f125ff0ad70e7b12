/** The items of a node's menu that send a request, change a setting or start traffic. */
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { chooseRuns } from '../../run/actions/choose-runs.ts';
import { requestLabel, requestsAt, sendRequest } from '../../run/actions/requests.ts';
import { offeredChangesAt } from '../../run/settings/offered-changes.ts';
import type { NodeAt, Session } from '../../run/state/types.ts';

function item(name: string, onSelect: () => unknown): MenuItem {
  return { id: name, name, icon: 'right', isIntervention: true, onSelect };
}

export function listRequestItems(session: Session, node: NodeAt): MenuItem[] {
  const { store, player } = session;
  const { scenario } = store.getState().info;
  const { id } = node.spec;
  const others = (player.frame()?.nodes ?? []).map(({ spec }) => spec).filter((spec) => spec.id !== id);
  const submenuOfOtherNodes = (name: string, choose: (to: NodeId) => unknown): MenuItem => ({
    id: name,
    name,
    icon: 'right',
    items: others.map((spec) => ({ id: spec.id, name: spec.name ?? spec.label, onSelect: () => choose(spec.id) })),
  });
  const requests = requestsAt(session, node).flatMap((offer) => {
    const { action, nodeField = '' } = offer;
    const sendTo = (to: NodeId) => sendRequest(session, { ...action, request: { ...action.request, [nodeField]: to } });
    const toOtherNode = nodeField
      ? [submenuOfOtherNodes(translate('request.other', { verb: translate(`request.${offer.verb}`) }), sendTo)]
      : [];
    return [item(requestLabel(session, offer), () => sendRequest(session, action)), ...toOtherNode];
  });
  const sendTraffic = (first: NodeId) =>
    chooseRuns(session, { ...scenario.runs, sender: id, first }, player.playhead.time);
  return [
    ...requests,
    ...offeredChangesAt(scenario, id, translate).map(({ name, action }) => item(name, () => session.act(action))),
    ...(scenario.runs?.traffic ? [submenuOfOtherNodes(translate('request.traffic'), sendTraffic)] : []),
  ];
}
