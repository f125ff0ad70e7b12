/** The page and the command line look into the same folders below one that is given. */
export const isHiddenFolder = (name: string): boolean => name.startsWith('.') || name === 'node_modules';

/** The most files in a folder that is read. */
export const FILES_MAX = 5000;
