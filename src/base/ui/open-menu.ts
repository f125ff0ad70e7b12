import { createContext } from 'react';
import type { OpenedMenu } from '../../app/shell/MoreMenu.tsx';

/** Opens a menu or dialog of the bar from elsewhere on the page. */
export const OpenMenuContext = createContext<(menu: OpenedMenu) => void>(() => {});
