/** The server's resources: the page, and the files that it references. */
import type { Config } from './state.ts';

/** The name of the server. */
export const HOST = 'shop.test';
export const PAGE = '/';
/** Where orders are posted. */
export const ORDERS = '/orders';

/** The files that the page names. */
export function filesOf({ fileBytes }: Config): readonly string[] {
  return fileBytes.map((_bytes, at) => `/file-${at + 1}`);
}

/** A path's entry in a per-resource list. The page comes first, and the last entry applies to the remaining files. */
export function entryOf(list: readonly number[], path: string): number {
  return list[path === PAGE ? 0 : Number(path.slice('/file-'.length))] ?? list.at(-1) ?? 0;
}

export function bytesOf({ pageBytes, fileBytes }: Config, path: string): number {
  return entryOf([pageBytes, ...fileBytes], path);
}

/** Whether a request can be sent on a connection that still waits for a response. */
export function sharesConnections({ version, pipelined }: Config): boolean {
  return version === '2' || pipelined;
}

/** The files that begin to wait for a free connection when the response for `path` is complete. */
export function queuedAfter(config: Config, path: string): readonly string[] {
  return path === PAGE && !sharesConnections(config) ? filesOf(config).slice(config.connections) : [];
}
