import type { ReactNode } from 'react';
import { kindOfNode } from '../../base/protocols/appearance.ts';
import type { NodeAt } from '../../run/state/types.ts';
import { classOfOutline } from '../../stage/scene/node-appearance.ts';
import { roleOf } from '../../stage/scene/roles.ts';

/** A node as it looks on the stage, small. */
export function NodePicture({ node }: { readonly node: NodeAt }): ReactNode {
  const { outline } = kindOfNode(node.processes);
  const role = roleOf(node);
  const roleClass = role ? `role-${role.appearance.look} k-${role.appearance.hue}` : '';
  return (
    <svg className="big nodepicture" viewBox="-15 -15 30 30" aria-hidden="true">
      <g className={`${classOfOutline(outline)} ${roleClass} ${node.up ? '' : 'crashed'}`}>
        {outline === 'tag' || outline === 'box' || outline === 'frame' ? (
          <rect className="box" x="-12" y="-9" width="24" height="18" rx="5" />
        ) : null}
        {outline === 'diamond' ? <path className="disc" d="M0-13L13 0 0 13-13 0z" /> : null}
        {outline === 'circle' || outline === 'disc' ? <circle className="disc" r="12" /> : null}
        {role && node.spec.label.length <= 3 ? (
          <text className="nid" y="4">
            {node.spec.label}
          </text>
        ) : null}
      </g>
    </svg>
  );
}
