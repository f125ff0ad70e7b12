import { useCallback, useEffect, useRef, useState } from 'react';
import type { Result, Problem, Recorded } from '../../../workers/service/contract.ts';
import { loadProtocolsOfRun } from '../../base/i18n/text.ts';
import type * as Beside from '../../panels/compare/second-run.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { SimulatorClient } from '../../run/worker/client.ts';
import type { Pair } from '../../run/session/pair.ts';
import { createSession } from '../../run/session/create-session.ts';
import type { OpenSession } from '../../run/session/session.ts';
import type { Source } from '../../run/state/source.ts';
import type { Session } from '../../run/state/types.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { preferences } from '../../base/preferences/preferences.ts';
import type { Comparing } from '../../run/session/compare-context.ts';
import { currentHash, isFirstRoute } from '../../run/persistence/route.ts';
import { applyStartOptions, parseStartOptions, readStartOptions } from '../routing/start-options.ts';

export type SessionStatus =
  | { readonly kind: 'opening' }
  | { readonly kind: 'open'; readonly session: OpenSession; readonly pair: Pair | null }
  | { readonly kind: 'refused'; readonly problem: Problem }
  | { readonly kind: 'failed'; readonly reason: string };

/** Opens a run while the component is mounted, and a second run beside it if the scenario defines one. */
export function useSession(
  client: SimulatorClient,
  source: Source,
): SessionStatus & Comparing & { readonly stop: () => void } {
  const [opened, setOpened] = useState<SessionStatus>({ kind: 'opening' });
  /** The session to close, which also closes the run beside it. */
  const current = useRef<Session | null>(null);
  const comparing = useRef(false);
  const stopped = useRef(false);
  /** Ends the opening early: the run is shown as far as it has been computed. */
  const stop = useCallback((): void => {
    stopped.current = true;
    client.simulator.stop('run').catch(() => {});
  }, [client]);
  useEffect(() => {
    let left = false;
    stopped.current = false;
    const begin = async (): Promise<void> => {
      client.forgetStopped();
      await client.restart();
      if (left) return;
      const start = readStartOptions();
      const result = await createSession(client, source, { loadProtocolsOf: loadProtocolsOfRun, paused: start.paused });
      if (result.ok) await loadProtocolsOfRun(result.value.store.getState().info);
      if (!result.ok) return setOpened({ kind: 'refused', problem: result.problem });
      const session = result.value;
      if (left) return session.close();
      current.current = session;
      session.store.setState({ calm: isFirstRoute() && !embedding });
      rememberDrawer(session);
      const pair = await besideFrom(session, source);
      if (!left && !(source.kind === 'recording' && source.isResumed)) await applyStartOptions(session, start);
      const keeping =
        source.kind === 'file' ? await importWithRetry(() => import('../../run/persistence/kept-run.ts')) : null;
      if (!left) await keeping?.saveOpenedFile(session, pair);
      if (stopped.current && !left) await session.cancelSeek();
      if (left) pair?.end(session);
      else setOpened({ kind: 'open', session, pair });
    };
    begin().catch((error: unknown) => {
      if (!left) setOpened({ kind: 'failed', reason: error instanceof Error ? error.message : String(error) });
    });
    return () => {
      left = true;
      stop();
      current.current?.close();
      current.current = null;
    };
  }, [client, source, stop]);
  useStartOptions(opened);
  const stand = async (open: (session: OpenSession, module: typeof Beside) => Promise<Result<Pair>>): Promise<void> => {
    if (opened.kind !== 'open' || opened.pair || comparing.current) return;
    comparing.current = true;
    opened.session.store.setState({ calm: false });
    const opening = beside(opened.session, (module) => open(opened.session, module));
    const pair = await opened.session.player.playback.during(opening).finally(() => {
      comparing.current = false;
    });
    // If the user has navigated away meanwhile, close the second run.
    if (current.current !== opened.session) pair?.end(opened.session);
    else if (pair) setOpened({ ...opened, pair });
  };
  const compare: Comparing['compare'] = (set, runs) =>
    stand((session, { createPair }) => createPair(session, { set, ...(runs && { runs }) }));
  const compareBranch: Comparing['compareBranch'] = (branch) =>
    stand((session, { openBranchAsSecondRun }) => openBranchAsSecondRun(session, branch));
  const separate = (): void => {
    if (opened.kind !== 'open' || !opened.pair) return;
    const { focused } = opened.pair.store.getState();
    opened.pair.end();
    if (focused !== opened.session) rememberDrawer(focused);
    current.current = focused;
    setOpened({ kind: 'open', session: focused, pair: null });
  };
  return { ...opened, compare, compareBranch, separate, stop };
}

/** A link to another moment of the open run seeks to that moment. */
function useStartOptions(opened: SessionStatus): void {
  useEffect(() => {
    if (opened.kind !== 'open') return undefined;
    const hash = currentHash();
    const follow = (): void => {
      if (currentHash() === hash) void applyStartOptions(opened.session, parseStartOptions('', location.hash));
    };
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, [opened]);
}

/** The second run for a newly opened one: the run recorded with it, or the run that its scenario compares it with. */
async function besideFrom(session: OpenSession, source: Source): Promise<Pair | null> {
  const { scenario, recorded } = session.store.getState().info;
  const second = recorded && secondOf(recorded, source);
  if (second) return beside(session, ({ createPairFrom }) => createPairFrom(session, second));
  const set = recorded || session.store.getState().lesson ? undefined : scenario.opening.beside;
  return set ? beside(session, ({ createPair }) => createPair(session, { set })) : null;
}

function secondOf(recorded: Recorded, source: Source): Source | null {
  if (recorded.beside) return { kind: 'recording', recording: recorded.beside, own: recorded.own === true };
  return source.kind === 'link' && source.beside !== undefined
    ? { kind: 'link', link: source.beside, scenario: source.scenario }
    : null;
}

/** Opens a second run beside a session, loading the code on demand. The session reports any problem. */
async function beside(
  session: OpenSession,
  open: (module: typeof Beside) => Promise<Result<Pair>>,
): Promise<Pair | null> {
  const module = await importWithRetry(() => import('../../panels/compare/second-run.ts'));
  try {
    const result = await open(module);
    if (result.ok) {
      // Copy the user's node positions, so that a drawing looks the same in both runs.
      const { info, positions } = session.store.getState();
      if (info.scenario.runs) {
        result.value.runs[1].store.setState((own) => ({ positions: { ...positions, ...own.positions } }));
      }
      // The second run may use other protocols than the first.
      await Promise.all(result.value.runs.map(({ store }) => loadProtocolsOfRun(store.getState().info)));
      return result.value;
    }
    session.store.setState({ problem: result.problem });
  } catch (error) {
    // A crash of the worker has been reported already.
    if (session.store.getState().stoppedAt === null) throw error;
  }
  return null;
}

/** Restores the drawer's page from the last scenario of the same family. */
function rememberDrawer({ store }: Session): void {
  const { family } = store.getState().info.scenario;
  const before = preferences.getState().drawers[family];
  // A lesson needs the drawer's room.
  if (before && !store.getState().lesson && !store.getState().calm) store.setState({ drawer: before });
  store.subscribe(({ drawer }, last) => {
    if (drawer !== last.drawer) preferences.setState(({ drawers }) => ({ drawers: { ...drawers, [family]: drawer } }));
  });
}
