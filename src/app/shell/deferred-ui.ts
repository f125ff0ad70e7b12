/** The controls around and over the network, in one chunk that is loaded after the first picture has been drawn. */
export { Caption } from '../../panels/caption/Caption.tsx';
export { Drawer, DrawerOpener } from '../../panels/drawer/Drawer.tsx';
export { StageTable } from '../../panels/drawer/StageTable.tsx';
export { LiveMetrics } from '../../panels/headline/LiveMetrics.tsx';
export { Inspector } from '../../panels/inspector/Inspector.tsx';
export { mountInput } from '../../stage/input/mount-input.ts';
export { StageChips } from './StageChips.tsx';
export { StageKey } from '../../stage/StageKey.tsx';
export { StageRoute } from '../../stage/overlays/route/StageRoute.tsx';
export { StageTools } from '../../stage/StageTools.tsx';
export { startAutosave } from '../../run/persistence/kept-run.ts';
export { Transport } from '../../panels/timeline/Transport.tsx';
export { Bar } from './Bar.tsx';
export { showDetailsOnDemand } from './calm.ts';
export { writePlayheadAttributes } from './playhead-attributes.ts';
export { keepFocus } from './keep-focus.ts';
export { followFaults } from '../../run/session/follow-faults.ts';
export { BrokenRoutes } from '../../panels/consequence/BrokenRoutes.tsx';
