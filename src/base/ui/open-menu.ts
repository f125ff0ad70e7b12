import { createContext } from 'react';

type RunDialog = 'share' | 'settings' | 'experiment' | 'limit' | 'hunt' | 'explore';

/** The bar's menu, or one of the dialogs that it, keys and buttons open. */
export type OpenedMenu = 'menu' | 'compare' | 'palette' | 'shortcuts' | RunDialog | null;

/** Opens a menu or dialog of the bar from elsewhere on the page. */
export const OpenMenuContext = createContext<(menu: OpenedMenu) => void>(() => {});
