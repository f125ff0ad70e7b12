/** A process's disk, and the operating system's page cache in front of it. */
import type { DiskAfterCrash } from '../model/intervention.ts';
import { SECOND, type Nanoseconds } from '../model/time.ts';
import type { Json } from '../util/json.ts';
import type { ProcessRecord } from './world.ts';

/**
 * Linux's defaults for the page cache: a file is written back once it has been dirty for `DIRTY_EXPIRE`
 * (`vm.dirty_expire_centisecs`), including all later writes to it. Linux checks for such files every
 * `WRITE_BACK_INTERVAL` (`vm.dirty_writeback_centisecs`).
 */
const DIRTY_EXPIRE = 30 * SECOND;
const WRITE_BACK_INTERVAL = 5 * SECOND;

/** Writes to the page cache. */
export function writeToPageCache(process: ProcessRecord, disk: Json, now: Nanoseconds): void {
  writeBack(process, now);
  process.disk = disk;
  process.writeBackAt ??= Math.ceil((now + DIRTY_EXPIRE) / WRITE_BACK_INTERVAL) * WRITE_BACK_INTERVAL;
}

export function syncDisk(process: ProcessRecord): void {
  process.synced = process.disk;
  process.writeBackAt = null;
}

/**
 * Applies a crash to a process's disk. `disk` decides whether all writes survive, only the synced ones, or the disk is
 * lost.
 */
export function crashDisk(process: ProcessRecord, disk: DiskAfterCrash, now: Nanoseconds): void {
  if (disk === 'kept') return;
  writeBack(process, now);
  process.disk = disk === 'lost' ? afterLoss(process) : process.synced;
  syncDisk(process);
}

function afterLoss({ disk, entry }: ProcessRecord): Json | undefined {
  return disk === undefined ? undefined : entry.protocol.afterDiskLoss?.(disk);
}

/**
 * Performs the write-back if it is due. Write-back makes no event: it is applied before the next write or crash, the
 * only things that can observe it.
 */
function writeBack(process: ProcessRecord, now: Nanoseconds): void {
  if (process.writeBackAt !== null && process.writeBackAt <= now) syncDisk(process);
}
