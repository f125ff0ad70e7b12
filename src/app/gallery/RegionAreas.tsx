import type { ReactNode } from 'react';
import { findAreas, type Member } from '../../stage/overlays/regions/areas.ts';
import '../../stage/overlays/regions/regions.css';

/** The regions of a thumbnail, as on the stage. */
export function RegionAreas({ nodes }: { readonly nodes: readonly Member[] }): ReactNode {
  return findAreas(nodes).map(({ region, path, around: { x, y, halfWidth, halfHeight } }) => (
    <g key={region}>
      <path className="regionarea" d={path} />
      <text className="regionname" x={x - halfWidth + 8} y={y - halfHeight + 15}>
        {region}
      </text>
    </g>
  ));
}
