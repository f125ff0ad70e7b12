import type { NodeKind } from '../../core/model/presentation/appearance.ts';

/** The kind of node that all routing protocols share. */
export const nodes = { router: { name: 'routing.node.router', outline: 'tag' } } as const satisfies {
  readonly [glyph: string]: NodeKind;
};
