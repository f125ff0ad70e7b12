import { use, useRef, useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { FileInput } from '../../base/ui/FileInput.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import { OpenRequestContext } from './OpenFile.tsx';
import type { Session } from '../../run/state/types.ts';

/** Says that a recorded run takes no interventions. For a capture, offers a simulation that does. */
export function RecordedChips({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const open = use(OpenRequestContext);
  const [busy, setBusy] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const simulate = async (manifests?: File): Promise<void> => {
    const { store, simulator } = session;
    setBusy(true);
    const deployment = manifests && { name: manifests.name, bytes: new Uint8Array(await manifests.arrayBuffer()) };
    // A crash of the worker is reported elsewhere.
    const result = await simulator.simulate(store.getState().info.run, deployment).catch(() => null);
    setBusy(false);
    if (result?.ok) {
      await open({ name: `${result.value.id}.json`, bytes: new TextEncoder().encode(JSON.stringify(result.value)) });
    } else if (result) store.setState({ problem: result.problem });
  };
  const { isCapture } = session.store.getState().info;
  const said = (
    <span className="chip">
      <Icon name="eye" size={13} />
      <span>{text(isCapture ? 'open.recorded.fixed' : 'open.recorded.processes')}</span>
    </span>
  );
  if (!isCapture) return said;
  return (
    <>
      {said}
      <button
        type="button"
        className="chip"
        disabled={busy}
        title={text('open.recorded.simulate.why')}
        onClick={() => void simulate()}
      >
        <Icon name="fork" size={13} />
        <span>{text('open.recorded.simulate')}</span>
      </button>
      <button
        type="button"
        className="chip"
        disabled={busy}
        title={text('open.recorded.manifests.why')}
        onClick={() => input.current?.click()}
      >
        <span>{text('open.recorded.manifests')}</span>
      </button>
      <FileInput ref={input} label={text('open.recorded.manifests')} multiple take={(file) => void simulate(file)} />
    </>
  );
}
