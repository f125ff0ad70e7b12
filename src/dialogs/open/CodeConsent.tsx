import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { isCompiled } from '../../run/code/awaited-code.ts';
import { agreeTo } from '../../run/code/consent.ts';
import './consent.css';

type Props = { readonly code: string; readonly agreed: () => void; readonly declined: () => void };

/** Shows code from a link or a file, which does not run before the reader agrees. */
export function CodeConsent({ code, agreed, declined }: Props): ReactNode {
  const text = useText();
  const agree = (): void => {
    agreeTo(code);
    agreed();
  };
  return (
    <section className="consent" aria-label={text('consent.title')}>
      <h2>{text('consent.title')}</h2>
      <p>{text('consent.what')}</p>
      {isCompiled(code) ? (
        <p>{text('consent.compiled')}</p>
      ) : (
        <textarea readOnly value={code} aria-label={text('consent.code')} spellCheck={false} />
      )}
      <div className="ways">
        <button type="button" className="btn ghost" onClick={declined}>
          {text('consent.decline')}
        </button>
        <button type="button" className="btn primary" onClick={agree}>
          {text('consent.agree')}
        </button>
      </div>
    </section>
  );
}
