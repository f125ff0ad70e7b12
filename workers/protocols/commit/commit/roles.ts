import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Config, Message, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

export function managersOf({ peers, config }: Pick<Process, 'peers' | 'config'>): readonly NodeId[] {
  return config.managers.length > 0 ? config.managers : peers.filter((node) => node !== config.coordinator);
}

export function sendToManagers(self: Process, message: Message): void {
  for (const manager of managersOf(self)) if (manager !== self.id) self.send(manager, message);
}
