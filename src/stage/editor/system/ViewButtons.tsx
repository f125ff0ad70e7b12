import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../../base/i18n/text.ts';
import { Icon, type IconName } from '../../../base/ui/icons.tsx';
import { newAlgorithmId } from '../../../run/code/addresses.ts';
import { scenarioHash } from '../../../run/persistence/route.ts';
import type { Session } from '../../../run/state/types.ts';
import { exampleIn, hasCode, hasParts, isWriting, useShowsParts } from '../../useIsSheet.ts';
import './system.css';

/** The views of one scenario: its parts or its network, and its text. */
export function ViewButtons({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { store } = session;
  const isSystem = useStore(store, hasParts);
  const parts = useShowsParts(session);
  const writing = useStore(store, isWriting);
  const isCode = useStore(store, hasCode);
  const example = useStore(store, exampleIn);
  const button = (icon: IconName, name: string, pressed: boolean | undefined, press: () => void): ReactNode => (
    <button type="button" className="viewbutton" aria-label={name} title={name} aria-pressed={pressed} onClick={press}>
      <Icon name={icon} />
      <span className="only-desk">{name}</span>
    </button>
  );
  if (example !== undefined) {
    return button('code', text('algorithm.edit'), undefined, () =>
      location.assign(scenarioHash(newAlgorithmId(example))),
    );
  }
  return (
    <>
      {isSystem ? button('beside', text('system.parts'), parts, () => store.setState({ showsParts: true })) : null}
      {isSystem ? button('network', text('system.nodes'), !parts, () => store.setState({ showsParts: false })) : null}
      {button('code', text(isCode ? 'algorithm.code' : 'system.text'), writing, () =>
        store.setState({ writing: !writing }),
      )}
    </>
  );
}
