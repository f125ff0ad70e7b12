import { useCallback, useEffect, useSyncExternalStore, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { OfferedRequest } from '../../workers/service/contract.ts';
import { useText } from '../base/i18n/text.ts';
import { leads } from '../base/protocols/appearance.ts';
import { requestLabel, requestsAt, sendRequest } from '../run/actions/requests.ts';
import { sessionNames } from '../run/state/session-names.ts';
import type { NodeAt, Session } from '../run/state/types.ts';
import { useAsync } from '../run/state/useAsync.ts';
import { offeredChangesAt } from '../run/settings/offered-changes.ts';

/** The request of the selected node, or else of a leader, or else of any node that takes one. */
function chooseRequest(session: Session, verb: OfferedRequest['verb']): OfferedRequest | undefined {
  const { selection, asksOnly } = session.store.getState();
  const nodes = session.player.frame()?.nodes ?? [];
  const selected = nodes.filter(({ spec }) => !asksOnly && spec.id === selection?.id);
  const leaders = nodes.filter(({ processes }) => processes.some(leads));
  const offerAt = (node: NodeAt) => requestsAt(session, node).find((each) => each.verb === verb);
  const node = [...selected, ...leaders, ...nodes].find(offerAt);
  return node && offerAt(node);
}

/** Keeps the offers of the current branch in the store, where the menus read them too. */
function useRequestOffers(session: Session): void {
  const { store, simulator } = session;
  const run = useStore(store, ({ info }) => info.run);
  const branch = useStore(store, (state) => state.branch);
  const ask = useCallback(() => simulator.requests(run, branch), [simulator, run, branch]);
  const requestOffers = useAsync(session, ask);
  useEffect(() => {
    if (requestOffers) store.setState({ requestOffers });
  }, [store, requestOffers]);
}

/** For a protocol without requests: the first change offered at the selected node, like "Shortest path from here". */
function ChangeButton({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { scenario } = useStore(session.store, ({ info }) => info);
  const node = useStore(session.store, ({ selection }) => selection?.kind === 'node' && selection.id);
  const [change] = node && !scenario.runs ? offeredChangesAt(scenario, node, text) : [];
  return (
    change && (
      <button type="button" className="btn primary sendrequest" onClick={() => void session.act(change.action)}>
        {change.name}
      </button>
    )
  );
}

/** Sends the protocol's main request, and beside it a read, if the protocol has one. */
export function RequestButton({ session }: { readonly session: Session }): ReactNode {
  useRequestOffers(session);
  const offers = useStore(session.store, ({ requestOffers }) => requestOffers?.requests);
  const main = offers?.[0]?.verb;
  if (!main) return <ChangeButton session={session} />;
  const verbs = new Set([main, ...offers.map(({ verb }) => verb).filter((verb) => verb === 'read')]);
  return [...verbs].map((verb) => <VerbButton key={verb} session={session} verb={verb} />);
}

function VerbButton({
  session,
  verb,
}: {
  readonly session: Session;
  readonly verb: OfferedRequest['verb'];
}): ReactNode {
  const text = useText();
  const subscribe = useCallback(
    (changed: () => void) => {
      const stops = [session.player.onFrame(changed), session.store.subscribe(changed)];
      return () => stops.forEach((stop) => stop());
    },
    [session],
  );
  const request = useSyncExternalStore(subscribe, () => chooseRequest(session, verb));
  return (
    <button
      type="button"
      className="btn primary sendrequest"
      disabled={!request}
      title={request && `${sessionNames(session).node(request.action.node)}: ${requestLabel(session, request)}`}
      onClick={() => request && void sendRequest(session, request.action)}
    >
      {text(`request.${verb}`)}
    </button>
  );
}
