import { useState, type ReactNode } from 'react';

/** Open sections stay open across selections, so that editing several links needs only one click. */
const opened = new Set<string>();

type Props = { readonly id: string; readonly title: string; readonly children: ReactNode };

/** A section of the inspector that starts collapsed. */
export function Folded({ id, title, children }: Props): ReactNode {
  const [isOpen, setOpen] = useState(opened.has(id));
  const toggled = (open: boolean): void => {
    if (open) opened.add(id);
    else opened.delete(id);
    setOpen(open);
  };
  return (
    <details className="sec folded" open={isOpen} onToggle={({ currentTarget }) => toggled(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen ? children : null}
    </details>
  );
}
