import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { hasLeadersAbove } from '../../../workers/core/model/presentation/layers.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { useText } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { longNames } from '../../run/state/session-names.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { withoutMajoritySince } from '../../stage/scene/majority-since.ts';
import { interventionsOf } from '../../run/state/branches.ts';

type Props = { readonly session: Session; readonly frame: Frame; readonly leader: NodeId };

/** Warns of a leader without a reachable majority, which happens even in a correct protocol. */
export function Powerless({ session, frame, leader }: Props): ReactNode {
  const text = useText();
  const interventions = useStore(session.store, interventionsOf);
  const since = withoutMajoritySince(leader, frame.nodes, frame.links, interventions, frame.playhead.time);
  // A broker may lead the controllers, and be drawn as a follower of every partition.
  const { scenario } = session.store.getState().info;
  const layer = frame.nodes.find(({ spec }) => spec.id === leader)?.processes.find(({ view }) => view.voters);
  const isBelow = layer && hasLeadersAbove(scenario, layer.process, appearanceOf);
  const key = isBelow ? 'stage.chip.no-quorum' : 'stage.chip.powerless';
  return (
    <button type="button" className="chip warn" onClick={() => session.select({ kind: 'node', id: leader })}>
      <Icon name="warning" size={13} />
      <span>{text(key, { node: leader }, longNames(session))}</span>
      {since === null ? null : (
        <em className="only-desk">{text('stage.chip.since', { time: `${(since / 1e9).toFixed(3)} s` })}</em>
      )}
    </button>
  );
}
