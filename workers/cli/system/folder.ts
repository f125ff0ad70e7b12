/** A folder, or several files, on the disk. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { FILES_MAX, isHiddenFolder } from '../../core/util/folders.ts';
import type { ReadFile } from '../../io/configs/paths.ts';
import { textOfFile, type Files } from '../../io/folder.ts';
import { CommandError } from './terminal.ts';

/**
 * Reads only below these folders, also through symbolic links, since a file from a stranger may name any other.
 * @param folders paths count from the first
 * @param given files that may lie anywhere
 */
export function readBelow(folders: readonly string[], given: readonly string[] = []): ReadFile {
  return (name) => {
    const file = path.resolve(folders[0]!, name);
    if (!existsSync(file) || !statSync(file).isFile()) return undefined;
    const isBelow = (folder: string): boolean =>
      realpathSync(file).startsWith(path.join(realpathSync(folder), path.sep));
    if (!given.includes(name) && !folders.some(isBelow)) return undefined;
    return textOfFile({ length: statSync(file).size, subarray: () => readFileSync(file) });
  };
}

/** Stops once there are too many. */
function listFolder(root: string): readonly string[] {
  const [folders, files] = [[''], new Array<string>()];
  for (const folder of folders) {
    if (files.length > FILES_MAX) break;
    for (const entry of readdirSync(path.join(root, folder), { withFileTypes: true })) {
      if (!entry.isDirectory()) files.push(folder + entry.name);
      else if (!isHiddenFolder(entry.name)) folders.push(`${folder}${entry.name}/`);
    }
  }
  return files;
}

/** @param given one folder, or files @throws CommandError */
export function listFiles(given: readonly string[]): Files {
  const [first = ''] = given;
  if (given.some((each) => statSync(each).isDirectory())) {
    if (given.length > 1) throw new CommandError('a folder is read alone, without further files');
    const paths = listFolder(first);
    return { folder: path.basename(path.resolve(first)), paths, read: readBelow([first]) };
  }
  const folders = given.map((file) => path.dirname(file));
  const paths = given.map((file) => path.resolve(file).replaceAll(path.sep, '/'));
  return { paths, read: readBelow(folders, paths) };
}
