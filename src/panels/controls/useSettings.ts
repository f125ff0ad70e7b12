import { useCallback, useMemo, useSyncExternalStore } from 'react';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { interventionsOf } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { doneAt, currentSettings } from '../../run/settings/settings.ts';

/** A protocol's settings on one node, or on all nodes for null. */
export type Settings = (protocol: string, node: NodeId | null) => JsonObject;

/** The settings at the playhead. The result changes only when the playhead passes an intervention. */
export function useSettings(session: Session): Settings {
  const done = useSettingsKey(session);
  return useMemo(() => {
    const state = session.store.getState();
    const interventions = interventionsOf(state).slice(0, doneCount(done));
    return (protocol, node) => currentSettings(state.info.scenario, interventions, protocol, node);
  }, [session, done]);
}

/** A key that changes whenever the settings at the playhead may have changed. */
export function useSettingsKey(session: Session): string {
  const follow = useCallback((changed: () => void) => subscribe(session, changed), [session]);
  return useSyncExternalStore(follow, () => doneInBranch(session));
}

function subscribe(session: Session, changed: () => void): () => void {
  const stops = [session.player.onFrame(changed), session.store.subscribe(changed)];
  return () => {
    for (const stop of stops) stop();
  };
}

/** A comparable key of the interventions so far: `BRANCH:COUNT`. */
function doneInBranch({ store, player }: Session): string {
  const state = store.getState();
  return `${state.branch}:${doneAt(interventionsOf(state), player.playhead, player.chunk())}`;
}

function doneCount(done: string): number {
  return Number(done.slice(done.indexOf(':') + 1));
}
