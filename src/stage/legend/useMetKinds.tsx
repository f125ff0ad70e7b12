/** Finds the kinds of messages that a run has sent. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Json } from '../../../workers/core/util/json.ts';
import type { EventChunk } from '../../../workers/service/contract.ts';
import { appearanceOf, glyphOf, marksOf, messageName, visibleMessageOf } from '../../base/protocols/appearance.ts';
import { isPacketShown } from '../../run/frames/hidden.ts';
import type { Session } from '../../run/state/types.ts';
import type { MetKind } from './key-lines.ts';

type Sent = { readonly message: Json; readonly process: string };

export function metKindOf({ message, process: carrier }: Sent): MetKind {
  const { process } = visibleMessageOf(message, carrier);
  const kind = messageName(message, carrier);
  const { glyphs = {} } = appearanceOf(process) ?? {};
  const glyph = Object.hasOwn(glyphs, kind) ? glyphs[kind]! : glyphOf(message, carrier);
  const { refused, small } = marksOf(message, carrier);
  const marks = refused ? { refused } : small && !glyph.hollow ? { small } : {};
  return { id: `${process} ${kind} ${Object.keys(marks).join()}`, process, kind, glyph, marks };
}

/** Scans the chunks as they are shown: a kind that never occurs, or is hidden, needs no line. */
export function useMetKinds(session: Session, isWanted = true): readonly MetKind[] {
  const [kinds, setKinds] = useState<readonly MetKind[]>([]);
  const hidden = useStore(session.store, (state) => state.hidden);
  // Edited code may send other kinds of messages.
  const source = useStore(session.store, (state) => state.info.scenario.source);
  useEffect(() => {
    if (!isWanted) return undefined;
    let last: EventChunk | null = null;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const met = new Map<string, MetKind>();
    const look = (): void => {
      timer = undefined;
      const chunk = session.player.chunk();
      if (!chunk || chunk === last) return;
      last = chunk;
      // A run that begins again may have other settings, and so other kinds.
      if (chunk.opening.event <= 0) met.clear();
      const shown = sentIn(chunk).filter((sent) => isPacketShown(sent, hidden));
      for (const kind of shown.map(metKindOf)) met.set(kind.id, kind);
      setKinds(inOrder([...met.values()], session));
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
  return isWanted ? kinds : [];
}

/** A message that is handed to a transport is on no link: only the packet that carries it is drawn. */
function sentIn({ opening, events }: EventChunk): readonly Sent[] {
  const sent = events.flatMap(({ process, effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && effect.link !== null ? { message: effect.message, process: process! } : [],
    ),
  );
  return [...opening.flights, ...sent];
}

/** Sorts kinds by layer, the highest first. Within a layer, declared kinds come first, in their order. */
function inOrder(kinds: readonly MetKind[], { store }: Session): readonly MetKind[] {
  const layers = new Set(store.getState().info.scenario.processes.map(({ protocol }) => protocol));
  return [...layers].toReversed().flatMap((layer) => {
    const own = kinds.filter(({ process }) => process === layer);
    const { glyphs = {}, recorded } = appearanceOf(layer) ?? {};
    // The look of a captured packet does not follow from its kind.
    const names = new Set([...Object.keys(glyphs), ...(recorded ? [] : own.map(({ kind }) => kind))]);
    return [...names].flatMap((name) => own.filter(({ kind }) => kind === name));
  });
}
