import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import type { Session } from '../../run/state/types.ts';
import { parsePosition, seek } from './position.ts';

/** Asks for a step or a time, and goes there. */
export function GoTo({ session, close }: { readonly session: Session; readonly close: () => void }): ReactNode {
  const text = useText();
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  // The dialog has given the focus to its first control by now.
  useEffect(() => field.current?.focus(), []);
  const [written, setWritten] = useState('');
  const [wrong, setWrong] = useState(false);
  const go = (): void => {
    const position = parsePosition(written);
    setWrong(position === null);
    if (!position) return;
    seek(session.player, position);
    close();
  };
  return (
    <Dialog title={text('timeline.go-to')} close={close}>
      <form
        className="goto"
        onSubmit={(event) => {
          event.preventDefault();
          go();
        }}
      >
        <label htmlFor={id}>{text('timeline.go-to.where')}</label>
        <input
          ref={field}
          id={id}
          autoComplete="off"
          placeholder="611, 10.2 s"
          value={written}
          aria-invalid={wrong}
          aria-describedby={wrong ? `${id}-wrong` : undefined}
          onChange={(event) => setWritten(event.target.value)}
        />
        <button type="submit" className="btn primary">
          {text('timeline.go-to.go')}
        </button>
        {session.store.getState().hidden?.length && session.player.playhead.event >= 0 ? (
          <small>{text('timeline.go-to.all-layers', { step: formatCount(session.player.playhead.event) })}</small>
        ) : null}
        {wrong ? (
          <p id={`${id}-wrong`} role="alert">
            {text('timeline.go-to.wrong')}
          </p>
        ) : null}
      </form>
    </Dialog>
  );
}
