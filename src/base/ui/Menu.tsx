import { type ReactNode } from 'react';
import type { MenuProps } from './MenuList.tsx';
import { lazyComponent } from './lazy-component.tsx';
import './ui.css';

export type { MenuItem } from './MenuList.tsx';

const MenuList = lazyComponent(
  () => import('./MenuList.tsx'),
  (module) => module.MenuList,
);

/** A menu, open as long as it is mounted. The first picture does without it. */
export function Menu(props: MenuProps): ReactNode {
  return <MenuList {...props} />;
}
