import type { SessionState } from './types.ts';

/** "Details" opens the drawer, and with it shows the controls that have the class `indetails`. */
export const showsDetails = ({ drawer }: SessionState): boolean => drawer !== 'closed';
