// Networks of the Internet Topology Zoo. The files are a third party's, so they stay outside the repository.
import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The folder with the Zoo's GraphML files. A file that is missing in it fails the tests that need the file. */
const folder = process.env['NETSPLIT_ZOO'] ?? '';

export const hasZoo = folder !== '';

/** For the title of tests that are skipped without the Zoo: `npm test` prints what stands in the brackets. */
export const NEEDS_ZOO = '(needs the GraphML files of the Internet Topology Zoo in the folder that NETSPLIT_ZOO names)';

export function zooFile(network: string): Buffer {
  return readFileSync(path.join(folder, `${network}.graphml`));
}

/** Sums over all ordered pairs of nodes that reach each other, and the SHA-256 of the table of distances. */
type Golden = {
  readonly n: number;
  readonly reachable_pairs: number;
  readonly sum_w: number;
  readonly ecmp_extra_preds: number;
  readonly sha256: string;
};

/**
 * Shortest paths by network, computed for this project independently of the simulator. The weight of a link is
 * 1 + u32be(sha256(a + "|" + b)[0..4]) % 64, with the ids sorted as strings; parallel links count once, self-loops not.
 */
export const golden: { readonly [network: string]: Golden } = JSON.parse(
  readFileSync(new URL('zoo-golden.json', import.meta.url), 'utf8'),
);
