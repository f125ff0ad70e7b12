import { useCallback, useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { RuntimeKey } from '../base/i18n/keys.ts';
import { hasText, useText } from '../base/i18n/text.ts';
import { sessionNames } from '../run/state/session-names.ts';
import { useFrame } from '../run/state/useFrame.ts';
import { useRuns } from '../run/state/runs.ts';
import { Glyph } from '../base/protocols/Glyph.tsx';
import { lazyComponent } from '../base/ui/lazy-component.tsx';
import { PHONE } from '../base/ui/useMedia.ts';
import { glyphOf, marksOf, messageName, visibleMessageOf, appearanceOf } from '../base/protocols/appearance.ts';
import type { MessageGlyph } from '../../workers/core/model/presentation/appearance.ts';
import type { EventChunk } from '../../workers/service/contract.ts';
import type { Session } from '../run/state/types.ts';
import { carriedOf } from './paint/glyphs.ts';
import { linesOf, nameOf, type KeyLine, type MetKind } from './key-lines.ts';
import type { LanesDescription } from './scene/description.ts';
import { RouteKey } from './overlays/route/StageRoute.tsx';
import { RingKey } from './RingKey.tsx';
import type { Size } from './layout/geometry.ts';
import { isPacketShown } from '../run/frames/hidden.ts';
import { FoldedLegend } from '../base/ui/FoldedLegend.tsx';

const LaneKey = lazyComponent(
  () => import('./lanes/LaneKey.tsx'),
  (module) => module.LaneKey,
);

const GossipKey = lazyComponent(
  () => import('./overlays/gossip/GossipKey.tsx'),
  (module) => module.GossipKey,
);

const ArrowKey = lazyComponent(
  () => import('./overlays/arrows/ArrowKey.tsx'),
  (module) => module.ArrowKey,
);

const SearchKey = lazyComponent(
  () => import('./overlays/search/SearchKey.tsx'),
  (module) => module.SearchKey,
);

type Props = {
  readonly session: Session;
  readonly root: string | null;
  readonly spreads: boolean;
  readonly cluster: boolean;
  readonly searches: boolean;
  readonly hasGossip: boolean;
  readonly hasArrows: boolean;
  readonly lanes: LanesDescription | null;
  /** Receives the legend's extent from the lower left corner of the stage. */
  readonly measured: (size: Size) => void;
};

/** A load is drawn in place of the tree's line, and beside loads a bare number would read as traffic. */
function TreeKey({ root, hasLoads }: { readonly root: string; readonly hasLoads: boolean | undefined }): ReactNode {
  const text = useText();
  return (
    <>
      <span className="treekey">
        <i className="kt" />
        {text(hasLoads ? 'stage.key.tree.idle' : 'stage.key.tree', { root })}
      </span>
      {hasLoads ? <span>{text('stage.key.distances', { root })}</span> : null}
    </>
  );
}

/** The legend of the stage: this scenario's kinds of messages, the tree, and the mark of up-to-date nodes. */
export function StageKey({
  session,
  root,
  spreads: canSpread,
  cluster,
  searches,
  hasGossip,
  hasArrows,
  lanes,
  measured,
}: Props): ReactNode {
  const text = useText();
  const seen = useSeen(session);
  const above = useKindsAbove(session);
  const spreads = canSpread && seen.hasVersions;
  const told = useStore(session.store, (state) => state.drawer === 'spacetime');
  // A folded legend shows its first lines, so the kinds of this run come before those of the other.
  const lines = linesOf([...metKindsOf(session, seen), ...above]);
  const ref = useCallback((key: HTMLDivElement) => watchReach(key, measured), [measured]);
  if (lanes) {
    return (
      <LaneKey ref={ref} session={session} lines={lines} refused={seen.refused} lanes={lanes}>
        {hasGossip ? <GossipKey session={session} /> : null}
      </LaneKey>
    );
  }
  if (searches) {
    return <SearchKey />;
  }
  // The space-time diagram has a key of its own.
  if (cluster && told) return null;
  const { loads } = session.store.getState().info;
  return (
    <FoldedLegend ref={ref} className={cluster ? 'mapkey column' : 'mapkey'} role="note" aria-label={text('stage.key')}>
      {root === null ? null : <TreeKey root={sessionNames(session).node(root)} hasLoads={loads} />}
      {root === null && session.store.getState().info.route ? <RouteKey session={session} /> : null}
      {loads ? (
        <span>
          <i className="kt load" />
          {text('stage.key.load')}
        </span>
      ) : null}
      {hasArrows ? <ArrowKey session={session} /> : null}
      {hasGossip ? <GossipKey session={session} /> : null}
      {lines
        .filter((line) => !cluster || !isReply(line))
        .map((line) => (
          <span key={JSON.stringify([line.glyph, line.marks])} data-above={line.kinds[0]!.isAbove}>
            <Glyph glyph={line.glyph} marks={line.marks} />
            {nameOf(line)}
          </span>
        ))}
      {badgeKeysOf(session).map((key) => (
        <span key={key}>{text(key)}</span>
      ))}
      <PastQuorumKey session={session} />
      {cluster && lines.some(isReply) ? (
        <span>
          <Glyph glyph={replyGlyph} />
          {text('stage.key.reply')}
        </span>
      ) : null}
      {cluster ? <NodeKey session={session} /> : null}
      {spreads ? (
        <>
          <span>
            <svg className="ig" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
              <g className="msg k-teal">
                <path className="g hollow" d="M5.5 0 2.75 4.79-2.75 4.79-5.5 0-2.75-4.79 2.75-4.79z" />
                <path className="nackbar" d="M-5 5 5-5" />
              </g>
            </svg>
            {text('stage.key.redundant')}
          </span>
          <span>
            <i className="kf" />
            {text('stage.key.fresh')}
          </span>
        </>
      ) : null}
    </FoldedLegend>
  );
}

/** The texts by which protocols explain the badges in their nodes. */
function badgeKeysOf(session: Session): readonly RuntimeKey[] {
  const { processes } = session.store.getState().info.scenario;
  return [...new Set(processes.map(({ protocol }) => `${protocol}.badge`))].filter(hasText);
}

function PastQuorumKey({ session }: Pick<Props, 'session'>): ReactNode {
  const text = useText();
  const isDrawn = useFrame(session)?.nodes.some(
    ({ up, processes }) => up && processes.some(({ view }) => view.isQuorumPast),
  );
  return isDrawn ? <span>{text('stage.key.past-quorum')}</span> : null;
}

/** @returns a function that stops observing */
function watchReach(key: HTMLElement, measured: (size: Size) => void): () => void {
  // A hidden legend has no `offsetParent`.
  const observer = new ResizeObserver(() =>
    measured({
      width: key.offsetLeft + key.offsetWidth,
      // On a phone the legend stands below the drawing, and covers nothing.
      height: matchMedia(PHONE).matches ? 0 : (key.offsetParent?.clientHeight ?? 0) - key.offsetTop,
    }),
  );
  observer.observe(key);
  return () => {
    observer.disconnect();
    measured({ width: 0, height: 0 });
  };
}

/** The legend's lines for the marks around and beside the servers of a cluster. */
function NodeKey({ session }: Pick<Props, 'session'>): ReactNode {
  const text = useText();
  const hasSnapshot = useFrame(session)?.nodes.some(({ processes }) =>
    processes.some(({ view }) => view.strip?.snapshot),
  );
  return (
    <>
      <RingKey />
      <span>
        <svg className="ig roleblock" width="21" height="10" aria-hidden="true">
          <path className="committed" d="M0 8H20" />
        </svg>
        {text('stage.key.strip')}
      </span>
      {hasSnapshot ? (
        <span>
          <svg className="ig" width="21" height="10" aria-hidden="true">
            <rect className="cell snapshot" x="1" y="1" width="19" height="8" rx="2" />
          </svg>
          {text('stage.key.snapshot')}
        </span>
      ) : null}
    </>
  );
}

/** The kinds of messages seen in a run so far. Messages without a payload are listed separately. */
type Seen = {
  readonly kinds: ReadonlyMap<string, MessageGlyph>;
  readonly empty: ReadonlySet<string>;
  readonly refused: ReadonlySet<string>;
  /** Whether any message carried a versioned item, such as an LSA or a rumour. */
  readonly hasVersions: boolean;
};

const nothing: Seen = { kinds: new Map(), empty: new Set(), refused: new Set(), hasVersions: false };

/** The kinds met in run A, where `session` is run B: two runs have one legend, below the second. */
function useKindsAbove(session: Session): readonly MetKind[] {
  const above = useRuns(session).find((run) => run.letter === 'A' && run.session !== session)?.session;
  const seen = useSeen(above ?? session, above !== undefined);
  return above ? metKindsOf(above, seen).map((kind) => ({ ...kind, isAbove: true })) : [];
}

/** Follows the chunks: a kind that never occurs, or is hidden, needs no line. */
function useSeen(session: Session, isWanted = true): Seen {
  const [seen, setSeen] = useState(nothing);
  const hidden = useStore(session.store, (state) => state.hidden);
  // Edited code may send other kinds of messages.
  const source = useStore(session.store, (state) => state.info.scenario.source);
  useEffect(() => {
    if (!isWanted) return undefined;
    let last: EventChunk | null = null;
    let met = nothing;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const look = (): void => {
      timer = undefined;
      const chunk = session.player.chunk();
      if (!chunk || chunk === last) return;
      last = chunk;
      // A run that begins again may have other settings, and so other kinds.
      met = withChunk(chunk.opening.event > 0 ? met : nothing, chunk, hidden);
      // No updater function: React would retain its closure, and so the chunk, until the next render.
      setSeen(met);
    };
    look();
    // Scanning the chunk of a large network is slow, so a timer does it outside the animation frame.
    const stop = session.player.onFrame(() => {
      if (session.player.chunk() !== last) timer ??= setTimeout(look);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [session, hidden, source, isWanted]);
  return seen;
}

function withChunk(before: Seen, chunk: EventChunk, hidden: readonly string[] | undefined): Seen {
  const kinds = new Map(before.kinds);
  const empty = new Set(before.empty);
  const refused = new Set(before.refused);
  let { hasVersions } = before;
  const meet = (message: EventChunk['opening']['flights'][number]['message'], process: string): void => {
    if (!isPacketShown({ message, process }, hidden)) return;
    const kind = `${visibleMessageOf(message, process).process} ${messageName(message, process)}`;
    const glyph = glyphOf(message, process);
    if (marksOf(message, process).small === true && !glyph.hollow) empty.add(kind);
    else kinds.set(kind, glyph);
    hasVersions ||= carriedOf(process, message).length > 0;
    if (marksOf(message, process).refused) refused.add(messageName(message, process));
  };
  for (const { message, process } of chunk.opening.flights) meet(message, process);
  for (const { process, effects } of chunk.events) {
    // A message that is handed to a transport is on no link: what is drawn is the packet that carries it.
    for (const effect of effects) if (effect.kind === 'send' && effect.link !== null) meet(effect.message, process!);
  }
  return kinds.size === before.kinds.size &&
    empty.size === before.empty.size &&
    refused.size === before.refused.size &&
    hasVersions === before.hasVersions
    ? before
    : { kinds, empty, refused, hasVersions };
}

/**
 * In a cluster, requests and replies come in pairs: one line explains all that is hollow. A connection's acknowledgement
 * is no such reply, which travels in a segment like any other data.
 */
function isReply({ glyph, kinds }: KeyLine): boolean {
  return glyph.hollow === true && !kinds.every(({ process }) => appearanceOf(process)?.streams);
}

/** Stands for all replies: hollow, whatever they answer. */
const replyGlyph: MessageGlyph = { shape: 'triangle', hue: 'orange', hollow: true };

/** A protocol's kinds with their looks: those that it declares, then the others that have been met. */
function kindsOf(process: string, kinds: Seen['kinds']): readonly (readonly [kind: string, glyph: MessageGlyph])[] {
  const { glyphs = {}, recorded } = appearanceOf(process) ?? {};
  const others = [...kinds].flatMap(([name, glyph]) => {
    const kind = name.slice(process.length + 1);
    // The look of a captured packet does not follow from its kind.
    return name.startsWith(`${process} `) && !Object.hasOwn(glyphs, kind) && !recorded ? [[kind, glyph] as const] : [];
  });
  return [...Object.entries(glyphs), ...others];
}

function metKindsOf(session: Session, { kinds, empty }: Seen): readonly MetKind[] {
  const { processes } = session.store.getState().info.scenario;
  // The application's protocols come before the transport, in case the legend has no room for all.
  const protocols = [...new Set(processes.map((process) => process.protocol))].toSorted(
    (a, b) => Number(appearanceOf(a)?.streams ?? false) - Number(appearanceOf(b)?.streams ?? false),
  );
  return protocols.flatMap((process) =>
    kindsOf(process, kinds).flatMap(([kind, glyph]) => {
      const [isFull, isEmpty] = [kinds.has(`${process} ${kind}`), empty.has(`${process} ${kind}`)];
      return isFull || isEmpty ? [{ process, kind, glyph, isFull, isEmpty }] : [];
    }),
  );
}
