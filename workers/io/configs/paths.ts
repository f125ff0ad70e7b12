/** How one configuration file names another. */

/** The text at a path with `/`. Undefined unless the user has given that file, or a folder above it. */
export type ReadFile = (path: string) => string | undefined;

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);
export const nameOf = (path: string): string => path.slice(folderOf(path).length);

/** The path that `name` means in the file `path`. */
export function besideFile(path: string, name: string): string {
  const steps: string[] = [];
  for (const step of (name.startsWith('/') ? name : folderOf(path) + name).split('/')) {
    if (step === '..' && steps.at(-1) && steps.at(-1) !== '..') steps.pop();
    else if (step !== '.' && (step !== '' || steps.length === 0)) steps.push(step);
  }
  return steps.join('/');
}
