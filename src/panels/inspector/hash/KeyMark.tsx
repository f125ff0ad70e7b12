import type { ReactNode } from 'react';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { PlacedKey } from '../../../../workers/core/model/presentation/panel.ts';

/** A server's shade, one of six (`hash.css`), and whether the server is highlighted by hovering. */
export type ServerShading = {
  readonly shade: (node: NodeId) => string;
  readonly lit: NodeId | null;
  readonly markedKey?: string | undefined;
};

export function shadeOf({ shade, lit }: ServerShading, node: NodeId): string {
  return lit === null || lit === node ? shade(node) : 'shade-none';
}

/** Whether a key changed its server at the last change of the server set. */
export function hasMoved({ node, was }: PlacedKey): boolean {
  return was !== undefined && was !== node;
}

type Props = {
  readonly placed: PlacedKey;
  readonly shading: ServerShading;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
};

/** A key's mark, filled if the key has moved. */
export function KeyMark({ placed, shading: { lit, shade, markedKey }, x, y, radius }: Props): ReactNode {
  const { key, node, was } = placed;
  const moved = hasMoved(placed);
  const dim = lit !== null && lit !== node && lit !== was;
  return (
    <circle
      className={`keymark ${shade(node)} ${key === markedKey ? 'marked' : ''} ${moved ? 'moved' : ''} ${dim ? 'dim' : ''}`}
      cx={x}
      cy={y}
      r={key === markedKey ? 2 * radius : moved ? radius + 1 : radius}
    >
      <title>{moved ? `${key}: ${was!} → ${node}` : `${key}: ${node}`}</title>
    </circle>
  );
}
