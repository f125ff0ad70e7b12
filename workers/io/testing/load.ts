import { catalogOf } from '../../dev/testing/catalog.ts';
import { registry } from '../../protocols/registry.ts';
import { loadFile, type Opened } from '../file.ts';
import { bytesOf, fixture } from './read.ts';

/** Opens a text under this name, or else the file of `fixtures`. */
export function loaded(name: string, text?: string): Promise<Opened> {
  return loadFile(name, text === undefined ? fixture(name) : bytesOf(text), catalogOf(registry));
}
