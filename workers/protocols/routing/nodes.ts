import type { NodeKind } from '../../core/model/presentation/appearance.ts';

/** What a node is to every routing protocol. */
export const nodes = { router: { name: 'routing.node.router', outline: 'tag' } } as const satisfies {
  readonly [glyph: string]: NodeKind;
};
