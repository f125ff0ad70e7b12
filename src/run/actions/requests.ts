/** Sending a protocol's main request, and choosing a unit to follow. */
import type { FollowQuery, OfferedRequest } from '../../../workers/service/contract.ts';
import { translate } from '../../base/i18n/text.ts';
import { nextBranch } from '../state/branches.ts';
import { sessionNames } from '../state/session-names.ts';
import type { NodeAt, Session } from '../state/types.ts';

/** The offered requests that a node accepts in its current state and role; none while it is down. */
export function requestsAt({ store }: Session, { spec, up, processes }: NodeAt): readonly OfferedRequest[] {
  const isAccepted = ({ action, glyphs, notInRoles }: OfferedRequest): boolean =>
    action.node === spec.id &&
    processes.some(
      ({ process, view }) =>
        process === action.process && (glyphs?.includes(view.glyph) ?? true) && !notInRoles?.includes(view.role ?? ''),
    );
  return (up && store.getState().requestOffers?.requests.filter(isAccepted)) || [];
}

export function requestLabel(session: Session, { verb, value = '' }: OfferedRequest): string {
  return `${translate(`request.${verb}`)} ${sessionNames(session).node(value)}`.trim();
}

/** Sends a request, and hides the inspector to make room for the request's steps. */
export async function sendRequest(session: Session, action: OfferedRequest['action']): Promise<void> {
  await session.act(action);
  session.store.setState({ asksOnly: true });
}

const latestQueries = new WeakMap<Session['store'], FollowQuery>();

/** Finds the request or message that `query` means, and stores its name, by which later branches find it again. */
export async function startFollowing(session: Session, query: FollowQuery): Promise<void> {
  const { store, simulator, player } = session;
  const { info, branch, branches } = store.getState();
  latestQueries.set(store, query);
  player.pause();
  const followed = await session.waitFor('follow', async (signal) => {
    // If the worker has died, the session tells the user, so the error is ignored here.
    const found = await simulator.follow(info.run, branch, query).catch(() => undefined);
    return signal.aborted ? undefined : found;
  });
  if (latestQueries.get(store) !== query || store.getState().branch !== branch) return;
  if (followed === null) store.setState({ problem: { key: 'follow.none', args: {} } });
  if (!followed) return;
  store.setState({
    following: { unit: followed.unit, since: nextBranch(branches), chosenBy: query },
    drawer: 'closed',
    asksOnly: true,
    showsWeakSpots: false,
    showsAvailability: false,
  });
  const first = followed.steps[0]?.first;
  if (first && !('packet' in query)) player.seekEvent(first.event - 1, first.time);
}
