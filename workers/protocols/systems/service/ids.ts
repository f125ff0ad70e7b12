/** Numbers for jobs and calls. */
import type { Disk, Instance, Process } from './state.ts';

/** How many ids are reserved with one write to the disk. */
const BLOCK = 1000;

export function nextId(self: Process, instance: Instance): number {
  if (instance.ids % BLOCK === 0) remember(self, instance);
  return ++instance.ids;
}

export function remember(self: Process, { ids, begun, outbox: { rows } }: Instance): void {
  self.persist({ ids: ids - (ids % BLOCK) + BLOCK, begun, ...(rows.size > 0 && { rows }) } satisfies Disk);
}
