/** Passes on what was chosen or dropped as one file. The code that joins several is loaded only for them. */
export function takeFiles(
  files: readonly File[],
  take: (file: File) => void,
  entries: readonly FileSystemEntry[] = [],
): void {
  const hasFolder = entries.some(({ isDirectory }) => isDirectory);
  if (files.length < 2 && !hasFolder) return files[0] && take(files[0]);
  void import('./join-files.ts')
    .then(async ({ joinFiles, joinFolder }) => (hasFolder ? joinFolder(entries) : joinFiles(files)))
    // A folder is no file that can be read, so the dialog then says that it could not be read.
    .then(take, () => hasFolder && files[0] && take(files[0]));
}
