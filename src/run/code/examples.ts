/** The example and starter code for a new algorithm. */
import { importWithRetry } from '../../base/util/lazy-import.ts';
import emptyCode from './starters/empty.txt?raw';
import starterCode from './starters/ping-pong.txt?raw';

const files = import.meta.glob<{ readonly default: string }>(
  ['/workers/protocols/algorithms/examples/*.ts', '!**/*.test.ts'],
  { query: '?raw' },
);

const pathOf = (name: string): string => `/workers/protocols/algorithms/examples/${name}.ts`;

export const EMPTY = 'empty';

export function hasExample(name: string): boolean {
  return Object.hasOwn(files, pathOf(name));
}

/**
 * The source of an example.
 * @param name a file among the examples; default: the ping-pong starter
 */
export async function exampleCode(name: string | undefined): Promise<string> {
  if (name === EMPTY) return emptyCode;
  if (name === undefined || !hasExample(name)) return starterCode;
  const file = await importWithRetry(files[pathOf(name)]!);
  return file.default.replaceAll("'../own/interface.ts'", "'netsplit'");
}
