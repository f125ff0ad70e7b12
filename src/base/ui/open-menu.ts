import { createContext } from 'react';

/** The bar's menu, or one of the dialogs that keys and buttons open directly. */
export type OpenedMenu = 'menu' | 'palette' | 'shortcuts' | 'share' | 'settings' | 'hunt' | 'explore' | 'limit' | null;

/** Opens a menu or dialog of the bar from elsewhere on the page. */
export const OpenMenuContext = createContext<(menu: OpenedMenu) => void>(() => {});
