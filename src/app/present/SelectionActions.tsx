import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { ActionButtons } from '../../panels/shared/InspectorHeader.tsx';
import { actionsOn } from '../../run/actions/actions.ts';
import type { Selection, Session } from '../../run/state/types.ts';
import { useFrame } from '../../run/state/useFrame.ts';

const OFFERED = ['crash', 'restart-node', 'cut', 'restore', 'drop', 'delay', 'duplicate'];

type Props = { readonly session: Session };

/** Present has no inspector, so the actions on what the user has selected are buttons on the picture. */
export function SelectionActions({ session }: Props): ReactNode {
  const selection = useStore(session.store, (now) => (now.asksOnly || now.info.fixed ? null : now.selection));
  return selection ? <Buttons session={session} selection={selection} /> : null;
}

function Buttons({ session, selection }: Props & { readonly selection: Selection }): ReactNode {
  return (
    <div className="selectionactions">
      <ActionButtons session={session} actions={actionsOn(selection, useFrame(session))} only={OFFERED} />
    </div>
  );
}
