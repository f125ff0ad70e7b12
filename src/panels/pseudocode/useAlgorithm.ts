import { use } from 'react';
import type { Listing, Pseudocode } from '../../../workers/core/model/presentation/pseudocode.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { doneAt, settingsOf } from '../../run/settings/settings.ts';
import { findBranch } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { useTopic } from '../caption/useTopic.ts';
import { latestPosition, listingsOf, type Position } from './position.ts';

const modules = import.meta.glob<{ readonly pseudocode: Pseudocode }>('/workers/protocols/**/pseudocode.ts');

/** React's `use` needs the same promise at every render. */
const loading = new Map<string, Promise<{ readonly pseudocode: Pseudocode }>>();

function load(protocol: string): Promise<{ readonly pseudocode: Pseudocode }> {
  const path = Object.keys(modules).find((candidate) => candidate.split('/').at(-2) === protocol)!;
  if (!loading.has(path)) loading.set(path, importWithRetry(modules[path]!));
  return loading.get(path)!;
}

export type Algorithm = {
  readonly listings: readonly Listing[];
  readonly position: Position | null;
  /** The line ran in the event that the caption describes, not in an earlier one. */
  readonly isCurrent: boolean;
};

/** A protocol's pseudocode at the playhead. During playback the position changes at the pace of the caption. */
export function useAlgorithm(session: Session, protocol: string): Algorithm {
  const { pseudocode } = use(load(protocol));
  const topic = useTopic(session);
  const { info, branches, branch } = session.store.getState();
  const interventions = findBranch(branches, branch)?.interventions ?? [];
  const done = interventions.slice(0, doneAt(interventions, session.player.playhead, session.player.chunk()));
  const settings = settingsOf(info.scenario, done, protocol, null);
  const position = topic?.event ? latestPosition(topic.chunk.events, topic.event.event, pseudocode, settings) : null;
  return {
    listings: listingsOf(pseudocode, settings, position?.note),
    position,
    isCurrent: position !== null && position.event.event === topic?.event?.event,
  };
}
