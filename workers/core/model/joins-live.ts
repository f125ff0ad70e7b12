import { findKind } from './members.ts';
import type { ProtocolAppearance } from './presentation/appearance.ts';
import { partOfInstance } from './retarget.ts';
import type { Scenario } from './scenario.ts';

/** Whether all protocols of a system's part let its instances join and leave during a run. */
export function joinsLive(
  part: string,
  scenario: Scenario,
  appearanceOf: (protocol: string) => Pick<ProtocolAppearance<never>, 'nodes' | 'members'> | undefined,
): boolean {
  const node = scenario.topology.nodes.find(({ id }) => partOfInstance(id, scenario) === part)?.id ?? '';
  const layers = scenario.processes.flatMap(({ protocol, nodes, config }) => {
    const { nodes: declared = {}, members } = appearanceOf(protocol) ?? {};
    const { kinds, fixed } = members?.(config) ?? {};
    if (fixed?.includes(node)) return 'restart';
    if (!kinds || (nodes !== 'all' && !nodes.includes(node))) return [];
    const glyphs = Object.keys(declared).sort();
    const kind = findKind(
      node,
      config,
      glyphs.map((glyph) => declared[glyph]!),
    );
    return glyphs.some((glyph) => declared[glyph] === kind && kinds[glyph] === 'live') ? 'live' : 'restart';
  });
  return layers.length > 0 && !layers.includes('restart');
}
