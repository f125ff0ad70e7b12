/** Several files, or a dropped folder, as one file for the worker. Nothing is read here. */
import { FILES_MAX, isHiddenFolder } from '../../../workers/core/util/folders.ts';

type Placed = readonly [path: string, file: File];

const isGzip = ({ name }: File): boolean => /\.gz$/i.test(name);

/** A line with the paths and sizes, and then the bytes. `workers/io/folder.ts` takes them apart. */
function withListing(files: readonly Placed[], name: string, folder?: string): File {
  const listing = JSON.stringify({ netsplitFiles: files.map(([path, { size }]) => [path, size]), folder });
  return new File([`${listing}\n`, ...files.map(([, file]) => file)], name);
}

/**
 * JSON files are traces, with gzipped ones last, as their reader requires. Of other files the shortest name comes
 * first, so that `compose.override.yaml` is merged into `compose.yaml`.
 */
export function joinFiles(files: readonly File[]): File {
  if (files.every(({ name }) => /\.(nd)?jsonl?(\.gz)?$/i.test(name))) {
    return new File([...files.filter((file) => !isGzip(file)), ...files.filter(isGzip)], files[0]!.name);
  }
  const sorted = files.toSorted((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1));
  return withListing(
    sorted.map((file) => [file.name, file]),
    `${sorted[0]!.name} + ${files.length - 1}`,
  );
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;

/** A reader gives a folder's entries in batches. */
async function listEntries(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const [reader, entries] = [folder.createReader(), new Array<FileSystemEntry>()];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return entries;
    entries.push(...batch);
  }
}

/** One folder, or several with files beside them, which then count as one folder. Stops once there are too many. */
export async function joinFolder(dropped: readonly FileSystemEntry[]): Promise<File> {
  const [first] = dropped;
  const root = dropped.length === 1 ? `${first!.fullPath}/` : '/';
  const [entries, files] = [[...dropped], new Array<Placed>()];
  for (const entry of entries) {
    if (files.length > FILES_MAX) break;
    if (!isFolder(entry)) {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      files.push([entry.fullPath.slice(root.length), file]);
    } else if (dropped.includes(entry) || !isHiddenFolder(entry.name)) entries.push(...(await listEntries(entry)));
  }
  return withListing(files, first!.name, first!.name);
}
