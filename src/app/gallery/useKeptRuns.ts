import { useEffect, useState } from 'react';
import type { Simulator } from '../../../workers/service/contract.ts';
import { download } from '../../base/ui/download.ts';
import { announceRuns, askForPersistence, onRunsChanged } from '../../run/persistence/run-changes.ts';
import { recentRuns, withRecent } from '../../run/persistence/run-list.ts';
import { exportRuns } from '../../run/persistence/runs-file.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import type { TextKey } from '../../base/i18n/keys.ts';

/** The runs stored in this browser, and the operations on them. */
export type KeptRuns = {
  /** The newest first; null until they are read. */
  readonly runs: readonly RecentRun[] | null;
  /** The runs deleted since the gallery was opened, the latest first. */
  readonly deleted: readonly RecentRun[];
  /** The text key of the error message. */
  readonly failure: TextKey | null;
  readonly rename: (run: RecentRun, name: string) => void;
  readonly remove: (run: RecentRun) => void;
  readonly restore: (run: RecentRun) => void;
  readonly exportAll: () => void;
};

export function useKeptRuns(simulator: Simulator): KeptRuns {
  const [runs, setRuns] = useState<readonly RecentRun[] | null>(null);
  const [deleted, setDeleted] = useState<readonly RecentRun[]>([]);
  const [failure, setFailure] = useState<TextKey | null>(null);
  useEffect(() => {
    const load = (): void => void recentRuns(simulator).then(setRuns);
    load();
    return onRunsChanged(load);
  }, [simulator]);
  const attempt = (work: Promise<void>, key: TextKey = 'gallery.not-stored'): void => {
    work
      .then(
        () => setFailure(null),
        () => setFailure(key),
      )
      .finally(announceRuns);
  };
  const others = (list: readonly RecentRun[], run: RecentRun): readonly RecentRun[] =>
    list.filter(({ id }) => id !== run.id);
  return {
    runs,
    deleted,
    failure,
    rename: (run, name) => {
      askForPersistence();
      attempt(withRecent((recent) => recent.renameRun(run.id, name)));
    },
    remove: (run) =>
      attempt(
        withRecent(async (recent) => {
          const whole = await recent.withStoredScenarios(run);
          await recent.deleteRun(run.id);
          if (whole) setDeleted((before) => [whole, ...others(before, run)]);
        }),
      ),
    restore: (run) =>
      attempt(
        withRecent(async (recent) => {
          await recent.restoreRun(run);
          setDeleted((before) => others(before, run));
        }),
      ),
    exportAll: () =>
      attempt(
        exportRuns(runs ?? []).then((file) => download(file, 'netsplit-runs.jsonl')),
        'gallery.not-exported',
      ),
  };
}
