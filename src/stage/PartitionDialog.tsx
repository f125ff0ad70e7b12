import { useState, type ReactNode } from 'react';
import type { LinkId, NodeId } from '../../workers/core/model/topology.ts';
import { useText } from '../base/i18n/text.ts';
import { Dialog } from '../base/ui/Dialog.tsx';
import type { Session } from '../run/state/types.ts';
import { linksBetween } from './scene/cuts.ts';
import { dividingCuts } from './scene/divide.ts';
import type { Scene } from './scene/scene.ts';

type Props = {
  readonly session: Session;
  readonly close: () => void;
  readonly preview: (links: readonly LinkId[]) => void;
  readonly scene: () => Scene | null;
};

/** Focuses the first checkbox; the dialog would otherwise focus its close button. */
function first(box: HTMLInputElement | null): void {
  box?.setAttribute('autofocus', '');
}

/** Partitions without drawing: the user ticks the nodes of one side, and their links to the other side are cut. */
export function PartitionDialog({ session, close, preview, scene }: Props): ReactNode {
  const text = useText();
  const frame = session.player.frame();
  const selection = session.store.getState().selection;
  const [side, setSide] = useState<ReadonlySet<NodeId>>(
    () => new Set(selection?.kind === 'node' ? (selection.group ?? [selection.id]) : []),
  );
  if (!frame) return null;
  const links = linksBetween(frame, side);
  const toggle = (node: NodeId, chosen: boolean): void => {
    const next = new Set(side);
    if (chosen) next.add(node);
    else next.delete(node);
    setSide(next);
    preview(linksBetween(frame, next));
  };
  const cut = (): void => {
    const drawn = scene();
    close();
    if (drawn) void session.act({ kind: 'partition', cuts: dividingCuts(links, side, drawn) });
  };
  return (
    <Dialog title={text('stage.partition.title')} close={close}>
      <div className="partition">
        <p>{text('stage.partition.what')}</p>
        <ul>
          {frame.nodes.map(({ spec }, at) => (
            <li key={spec.id}>
              <label>
                <input
                  ref={at === 0 ? first : undefined}
                  type="checkbox"
                  checked={side.has(spec.id)}
                  onChange={(event) => toggle(spec.id, event.target.checked)}
                />
                {spec.label}
              </label>
            </li>
          ))}
        </ul>
      </div>
      <button type="button" className="btn primary" disabled={links.length === 0} onClick={cut}>
        {text('stage.partition.cut', { count: links.length })}
      </button>
    </Dialog>
  );
}
