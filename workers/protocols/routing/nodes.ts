import type { NodeKind } from '../../model/looks.ts';

/** What a node is to every routing protocol. */
export const nodes = { router: { name: 'routing.node.router', outline: 'tag' } } as const satisfies {
  readonly [glyph: string]: NodeKind;
};
