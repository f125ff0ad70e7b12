/**
 * What stands around the picture of a network and over it, in one piece: it is loaded when the first picture has been
 * drawn.
 */
export { Caption } from '../caption/Caption.tsx';
export { Drawer, DrawerOpener } from '../drawer/Drawer.tsx';
export { StageTable } from '../drawer/StageTable.tsx';
export { Inspector } from '../inspector/Inspector.tsx';
export { mountGestures } from '../stage/gestures.ts';
export { mountKeyboard } from '../stage/keyboard.ts';
export { StageChips } from '../stage/StageChips.tsx';
export { StageKey } from '../stage/StageKey.tsx';
export { StageTools } from '../stage/StageTools.tsx';
export { keepRun } from '../stores/kept-run.ts';
export { Transport } from '../timeline/Transport.tsx';
export { Bar } from './Bar.tsx';
export { Hello } from './Hello.tsx';
export { showNow } from './now.ts';
