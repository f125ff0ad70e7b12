import { useState, type ComponentProps, type ReactNode } from 'react';
import { useText } from '../i18n/text.ts';
import './folded-legend.css';

/**
 * A legend of at most five entries, each a `span`, and a button that shows the others. Entries with `data-minor` are
 * shown only among the first three.
 */
export function FoldedLegend({ children, ...props }: ComponentProps<'div'>): ReactNode {
  const text = useText();
  const [open, setOpen] = useState(false);
  return (
    <div {...props} data-legend={open ? 'open' : 'folded'}>
      {children}
      <button type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
        {text(open ? 'stage.key.fewer' : 'stage.key.more')}
      </button>
    </div>
  );
}
