import { growOnlyCounter, positiveNegativeCounter } from './counters.ts';
import { echo } from './echo.ts';
import { kafka } from './kafka.ts';
import { linearizableKeyValue } from './lin-kv.ts';
import { broadcast, growOnlySet } from './sets.ts';
import { listAppend, readWriteRegister } from './transactions/transactions.ts';
import { uniqueIds } from './unique-ids.ts';
import type { Workload } from './workload.ts';

export const WORKLOADS = [
  'echo',
  'unique-ids',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'lin-kv',
  'kafka',
  'txn-list-append',
  'txn-rw-register',
] as const;
export type WorkloadName = (typeof WORKLOADS)[number];

export const workloads: { readonly [name in WorkloadName]: Workload } = {
  echo,
  'unique-ids': uniqueIds,
  broadcast,
  'g-set': growOnlySet,
  'g-counter': growOnlyCounter,
  'pn-counter': positiveNegativeCounter,
  'lin-kv': linearizableKeyValue,
  kafka,
  'txn-list-append': listAppend,
  'txn-rw-register': readWriteRegister,
};
