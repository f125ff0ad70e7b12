// The golden tables of the Internet Topology Zoo; Kdl has 754 routers and 567,762 routes.
import { describe, expect, test } from 'vitest';
import { golden, hasZoo, NEEDS_ZOO } from '../../../dev/testing/zoo.ts';
import { judgedRoutes } from '../../testing/check-routes.ts';
import { goldenOf } from '../../testing/zoo.ts';

const protocols = ['dijkstra', 'link-state', 'distance-vector', 'path-vector'];
// Each route of a vector protocol is told from router to router: on the large networks that takes minutes.
const pairs = Object.keys(golden).flatMap((name) =>
  (goldenOf(name).n > 60 ? protocols.slice(0, 2) : protocols).map((protocol) => [name, protocol] as const),
);

describe.skipIf(!hasZoo)(`the golden tables ${NEEDS_ZOO}`, () => {
  test.each(pairs)('%s: %s', { timeout: 600_000 }, async (name, protocol) => {
    const { found, expected } = await judgedRoutes(name, protocol);
    expect(found).toEqual(expected);
  });

  test.each(protocols)('Geant2012 after a cut, with %s', async (protocol) => {
    const { found, expected } = await judgedRoutes('Geant2012', protocol, ['0', '4']);
    expect(found).toEqual(expected);
  });
});
