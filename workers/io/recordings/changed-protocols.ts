import type { Recording } from '../../core/contract/types.ts';
import type { Registry } from '../../core/model/protocol.ts';

/** Protocols whose behaviour has changed since a recording was made. */
export function changedProtocols(behaviours: Recording['behaviours'], registry: Registry): string[] {
  const now = new Map(registry.map(({ protocol }) => [protocol.name, protocol.behaviour]));
  return Object.entries(behaviours).flatMap(([name, behaviour]) => (now.get(name) === behaviour ? [] : [name]));
}
