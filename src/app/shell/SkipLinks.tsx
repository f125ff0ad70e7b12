import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { isWriting, useShowsParts } from '../../stage/useIsSheet.ts';

const targets = {
  suggestion: '.answercard button',
  transport: '.transport .playbtn',
  network: '.runstage:not(.two > [data-focused="false"]) [data-node][tabindex="0"]',
  parts: '.partpalette button',
  editor: '.codeeditor',
};

/** The editor is in a shadow root, and an empty drawing has no node yet. */
function findTarget(selector: string): HTMLElement | null {
  const found = document.querySelector<HTMLElement>(selector);
  return found?.shadowRoot?.querySelector('[role="textbox"]') ?? found ?? document.querySelector('.tools button');
}

/** The first tab stops. Each link is visible only while it has the focus. */
export function SkipLinks({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const writing = useStore(session.store, isWriting);
  const stage = useShowsParts(session) ? 'parts' : 'network';
  const calm = useStore(session.store, (state) => state.calm);
  const usual = ['transport', stage, ...(writing ? (['editor'] as const) : [])] as const;
  const names = calm ? (['suggestion', ...usual] as const) : usual;
  return names.map((name) => (
    <a
      key={name}
      className="skip btn primary"
      href={location.hash}
      onClick={(event) => {
        event.preventDefault();
        findTarget(targets[name])?.focus();
      }}
    >
      {text(`app.skip.${name}`)}
    </a>
  ));
}
