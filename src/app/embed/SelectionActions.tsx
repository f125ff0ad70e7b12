import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { ActionButton, ActionButtons } from '../../panels/shared/InspectorHeader.tsx';
import { actionsOn } from '../../run/actions/actions.ts';
import type { Session } from '../../run/state/types.ts';
import { useFrame } from '../../run/state/useFrame.ts';

const OFFERED = ['crash', 'restart-node', 'cut', 'restore', 'drop', 'delay', 'duplicate'];

/** An embed has no inspector, so the selection's actions are buttons on the stage. A lesson's task has its own. */
export function SelectionActions({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const frame = useFrame(session);
  const selection = useStore(session.store, (state) => state.selection);
  const canUndo = useStore(session.store, ({ branch, info }) => branch !== (info.recorded?.branch ?? 0));
  return (
    <div className="embedactions">
      <ActionButtons session={session} actions={actionsOn(selection, frame)} only={OFFERED} />
      {canUndo ? <ActionButton icon="undo" name={text('app.undo')} onClick={() => session.undo()} /> : null}
    </div>
  );
}
