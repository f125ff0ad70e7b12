import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { copy } from '../../base/ui/clipboard.ts';
import './share.css';

type Props = {
  /** Empty while the link is being made. */
  readonly address: string;
  /** Whether an automatic copy to the clipboard, without a click, has succeeded. */
  readonly copied?: boolean;
};

/** Opens the system's share sheet. If the user cancels it, the link is still on the page. */
function send(url: string): void {
  navigator.share({ title: document.title, url }).catch(() => {});
}

function isOwnMachine(hostname: string): boolean {
  return ['localhost', '127.0.0.1', '[::1]'].includes(hostname);
}

/** A link to share. The URL is always shown, since an embed may be denied the clipboard. */
export function LinkField({ address, copied }: Props): ReactNode {
  const text = useText();
  const input = useRef<HTMLInputElement>(null);
  const label = useId();
  const [clicked, setClicked] = useState<{ readonly address: string; readonly copied: boolean }>();
  const isCopied = clicked?.address === address ? clicked.copied : copied;
  const wasTried = isCopied !== undefined;
  useEffect(() => {
    if (wasTried) input.current?.select();
  }, [wasTried]);
  const copyLink = async (): Promise<void> => {
    if (address !== '') setClicked({ address, copied: await copy(address) });
  };
  const outcome = isCopied ? 'share.copied' : 'share.copy-by-hand';
  return (
    <>
      <output>
        <span id={label}>{text(wasTried ? outcome : 'share.link')}</span>
      </output>
      <div className="sharelink">
        <input
          ref={input}
          className="mono"
          readOnly
          aria-labelledby={label}
          value={address}
          onFocus={(event) => event.target.select()}
        />
        <button type="button" className="btn primary" onClick={() => void copyLink()}>
          {text('share.copy')}
        </button>
        {'share' in navigator ? (
          <button type="button" className="btn ghost" onClick={() => address !== '' && send(address)}>
            {text('share.send')}
          </button>
        ) : null}
      </div>
      {isOwnMachine(location.hostname) ? <p className="muted">{text('share.own-machine')}</p> : null}
    </>
  );
}
