/**
 * The keys of what can be done to a node, a link and a message: asked of the acts themselves, on plain ones that
 * nothing was done to.
 */
import { defaultDirection } from '../../../workers/core/model/topology.ts';
import { actsOnLink, actsOnNode, actsOnPacket, type Act } from '../../run/actions/actions.ts';

const directions = [defaultDirection, defaultDirection] as const;
const link = { id: '', ends: ['', ''], directions, detection: null } as const;
const flight = { link: '', from: '', to: '', queuedAt: 0, transmitStart: 0, transmitEnd: 0, arrive: 0 };

const acts: { readonly [target in 'node' | 'link' | 'message']: readonly Act[] } = {
  node: actsOnNode({ spec: { id: '', label: '' }, up: true, processes: [] }),
  // Cut one way it can be cut further, and restored.
  link: actsOnLink({ spec: link, state: { cut: [0.5, null], directions } }),
  message: actsOnPacket({ packet: '', flight }),
};

/** Acts that have a key, by what they are done to. */
export function actKeys(target: keyof typeof acts): readonly { readonly id: Act['id']; readonly key: string }[] {
  return acts[target].flatMap(({ id, shortcut }) => (shortcut === undefined ? [] : [{ id, key: shortcut }]));
}
