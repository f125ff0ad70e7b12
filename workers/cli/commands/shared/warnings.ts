import { getHeapStatistics } from 'node:v8';
import { checkMemory } from '../../../io/scenarios/size.ts';
import type { Warning } from '../../../io/scenarios/warnings.ts';
import { writtenWarning, type WrittenWarning } from '../../../io/scenarios/written-warning.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { Registry } from '../../../core/model/protocol.ts';

/** Prints each warning on standard error. @returns them for the command's JSON */
export function warn(warnings: readonly Warning[], terminal: Terminal): WrittenWarning[] {
  const written = warnings.map(writtenWarning);
  for (const { text } of written) terminal.fail(`netsplit: ${text}`);
  return written;
}

/** @throws InputError where a run to this time cannot fit into the heap that Node has here */
export function checkHeap(scenario: Scenario, registry: Registry, until: Nanoseconds): void {
  checkMemory(scenario, registry, until, getHeapStatistics().heap_size_limit);
}
