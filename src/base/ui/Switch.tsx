import type { ComponentProps, ReactNode } from 'react';

type Props = Pick<ComponentProps<'input'>, 'id' | 'aria-label' | 'aria-describedby' | 'disabled'> & {
  readonly isOn: boolean;
  readonly change: (isOn: boolean) => void;
};

export function Switch({ isOn, change, ...attributes }: Props): ReactNode {
  return (
    <input
      {...attributes}
      type="checkbox"
      role="switch"
      className="switch"
      aria-checked={isOn}
      checked={isOn}
      onChange={() => change(!isOn)}
    />
  );
}
