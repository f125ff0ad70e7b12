import type { ReactNode } from 'react';

type Props = {
  readonly name: string;
  /** The classes under which the stage draws the mark. */
  readonly className?: string;
  readonly width?: number;
  /** The mark's shapes: from x = 0 to `width`, about y = 0. */
  readonly children: ReactNode;
};

/** An entry of the legend: a small drawing of a mark, and its meaning. */
export function KeyEntry({ name, className = '', width = 16, children }: Props): ReactNode {
  return (
    <span>
      <svg className={`ig ${className}`} width={width} height="16" viewBox={`0 -8 ${width} 16`} aria-hidden="true">
        {children}
      </svg>
      {name}
    </span>
  );
}
