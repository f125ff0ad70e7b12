import { useEffect, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { NAME_MAX } from '../../run/persistence/runs-file.ts';

type Props = { readonly title: string; readonly rename: (name: string) => void; readonly close: () => void };

export function RenameDialog({ title, rename, close }: Props): ReactNode {
  const text = useText();
  const [name, setName] = useState(title);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.focus(), []);
  // Within the list, the list's styles for headings would apply.
  return createPortal(
    <Dialog title={text('gallery.rename', { title })} close={close}>
      <form
        className="rename"
        onSubmit={(event) => {
          event.preventDefault();
          rename(name.trim());
          close();
        }}
      >
        <label>
          {text('gallery.name')}
          <input
            ref={input}
            type="text"
            autoComplete="off"
            maxLength={NAME_MAX}
            value={name}
            onFocus={(event) => event.target.select()}
            onChange={(event) => setName(event.target.value)}
          />
        </label>
        <div className="dialogacts">
          <button type="submit" className="btn primary" disabled={name.trim() === ''}>
            {text('gallery.rename.do')}
          </button>
        </div>
      </form>
    </Dialog>,
    document.body,
  );
}
