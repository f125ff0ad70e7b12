import type { ComponentProps, ReactNode } from 'react';
import { Icon, type IconName } from './icons.tsx';

type Props = Omit<ComponentProps<'button'>, 'name'> & {
  readonly icon: IconName;
  /** The button's accessible name and tooltip. */
  readonly name: string;
  /** The keyboard shortcut, shown only in the tooltip. */
  readonly shortcut?: string;
  readonly size?: number;
};

/** A button that shows only an icon. */
export function IconButton({ icon, name, shortcut, size = 16, className = '', ...rest }: Props): ReactNode {
  const tip = shortcut === undefined ? name : `${name} (${shortcut})`;
  return (
    <button type="button" className={`ib ${className}`} aria-label={name} title={tip} {...rest}>
      <Icon name={icon} size={size} />
    </button>
  );
}
