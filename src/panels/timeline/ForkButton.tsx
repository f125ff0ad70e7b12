import { useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';

const ForkMenu = lazyComponent(() => import('./ForkMenu.tsx'), 'ForkMenu');

type Props = { readonly session: Session; readonly open: boolean; readonly setOpen: (open: boolean) => void };

/** The button for the menu of actions on the selection, and of all branches. */
export function ForkButton({ session, open, setOpen }: Props): ReactNode {
  const text = useText();
  const [button, setButton] = useState<HTMLButtonElement | null>(null);
  const box = open ? button?.getBoundingClientRect() : undefined;
  return (
    <>
      <button
        ref={setButton}
        type="button"
        className="btn ghost branchbtn indetails"
        aria-haspopup="menu"
        aria-expanded={open}
        title={`${text('timeline.fork')} (F)`}
        onClick={() => setOpen(true)}
      >
        <Icon name="fork" />
        {text('timeline.fork')}
      </button>
      {open ? (
        <ForkMenu
          session={session}
          at={box?.width ? { x: box.right - 252, y: box.top - 8 } : { x: Infinity, y: Infinity }}
          close={() => setOpen(false)}
        />
      ) : null}
    </>
  );
}
