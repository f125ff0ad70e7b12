/** `netsplit routes` by Path-Vector beside Link-State on the same graph. */
import { existsSync } from 'node:fs';
import { KDL } from '../routing.ts';
import { preferentialAttachment } from '../support/graphs.ts';
import { table, type Cell } from '../support/table.ts';
import { atMost, cpuTime, inFolder, netsplit } from './programs.ts';

const ROUTERS = 240;

function nodeLinkJson(): string {
  const { size, edges } = preferentialAttachment(ROUTERS, 2, 1);
  const nodes = Array.from({ length: size }, (_item, id) => ({ id }));
  return JSON.stringify({ nodes, links: edges.map(([source, target]) => ({ source, target })) });
}

export function benchPathVector(): string {
  return inFolder((folder) => {
    const row = (name: string, file: string, rounds: number): Cell[] => {
      const routes = (protocol: string) => netsplit('routes', file, '--protocol', protocol, '--from', '0');
      const [linkState, pathVector] = folder.race([routes('link-state'), routes('path-vector')], rounds, cpuTime);
      return [name, linkState!.seconds, pathVector!.seconds, pathVector!.ratio, atMost(1.2, pathVector!.ratio)];
    };
    folder.write('graph.json', nodeLinkJson());
    return table(
      ['network', 'Link-State, seconds', 'Path-Vector, seconds', 'times as long', 'goal'],
      [
        row(`${ROUTERS} routers, preferential attachment`, 'graph.json', 3),
        ...(existsSync(KDL) ? [row('Kdl, 754 routers', KDL, 1)] : []),
      ],
    );
  });
}
