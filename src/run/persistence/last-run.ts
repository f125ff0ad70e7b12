/** Migrates `netsplit.last-run`, in which an early release stored the last run, to a recording. */
import type { BranchId, OpenRequest, Recording, RunId, Simulator } from '../../../workers/service/contract.ts';
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { appliesToOneRun } from '../settings/compared.ts';
import type { RecentRun } from './types.ts';
import { tryStorage } from '../../base/util/storage.ts';

type LastRun = {
  readonly scenario: string;
  readonly event: number;
  readonly interventions: readonly AddressedIntervention[];
  /** If two runs were shown side by side: the interventions that applied to the second run only. */
  readonly beside?: readonly AddressedIntervention[];
};

const KEY = 'netsplit.last-run';

/** The revision of all built-in scenarios in the release that wrote this format. */
const REVISION = 1;

/**
 * Converts the old `localStorage` entry, if there is one, to a recording, passes it to `keep`, and deletes the entry.
 */
export async function takeLastRun(simulator: Simulator, keep: (run: RecentRun) => Promise<unknown>): Promise<void> {
  const last = tryStorage((): unknown => JSON.parse(localStorage.getItem(KEY) ?? 'null'));
  if (!isLastRun(last)) return;
  // An old entry that cannot be replayed is deleted. If `keep` fails instead, the entry stays for the next attempt.
  const recording = await recordingOf(simulator, last).catch(() => null);
  if (recording) {
    await keep({
      id: 'last-run',
      writer: 'last-run',
      at: Date.now(),
      hash: `#/${encodeURIComponent(last.scenario)}`,
      own: true,
      recording,
    });
  }
  localStorage.removeItem(KEY);
}

function isLastRun(value: unknown): value is LastRun {
  const { scenario, event, interventions, beside = [] } = (value ?? {}) as Partial<LastRun>;
  return typeof scenario === 'string' && typeof event === 'number' && [interventions, beside].every(Array.isArray);
}

/**
 * Builds a recording from the old `localStorage` entry by replaying its interventions in the worker.
 * @returns null if the entry's scenario no longer exists
 */
async function recordingOf(
  simulator: Simulator,
  { scenario: id, event, interventions, beside: alone = [] }: LastRun,
): Promise<Recording | null> {
  const first = await doneAgain(simulator, { scenario: id, revision: REVISION }, interventions);
  if (!first) return null;
  const { beside: set, ...opening } = first.scenario.opening;
  const common = interventions.filter(({ do: action }) => !appliesToOneRun(action, first.scenario));
  const second =
    set && (await doneAgain(simulator, { scenario: { ...first.scenario, opening }, set }, [...common, ...alone]));
  const beside = second && (await simulator.export(second.run, second.branch, -1));
  const recording = await simulator.export(first.run, first.branch, event, beside ? { beside } : {});
  for (const opened of [first, second]) if (opened) await simulator.close(opened.run);
  return recording;
}

type Done = { readonly run: RunId; readonly branch: BranchId; readonly scenario: Scenario };

async function doneAgain(
  simulator: Simulator,
  request: OpenRequest,
  actions: readonly AddressedIntervention[],
): Promise<Done | null> {
  const opened = await simulator.open(request);
  if (!opened.ok) return null;
  const { run, scenario } = opened.value;
  let branch: BranchId = 0;
  for (const { at, do: action } of actions) {
    const made = await simulator.branch(run, branch, { kind: 'add', at, do: action });
    if (made.ok) branch = made.value.branch;
  }
  return { run, branch, scenario };
}
