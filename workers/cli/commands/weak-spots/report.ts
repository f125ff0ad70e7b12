import path from 'node:path';
import { reportCapacity, writeReport } from '../../../analysis/report/report.ts';
import { findLimited } from '../../../analysis/sweep/plan.ts';
import { CAPACITY_METHOD, searchCapacity, withoutFailures } from '../../../analysis/weak-spots/report/capacity.ts';
import { restsOnDefaults } from '../../../analysis/sweep/report/defaults.ts';
import { Sentences } from '../../../analysis/weak-spots/report/sentences.ts';
import type { Capacity } from '../../../core/contract/weak-spots.ts';
import { singleFaults } from '../../../core/model/fault.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { shown } from '../../../io/text/input-error.ts';
import { inputsOf } from '../../system/input.ts';
import { interruptedStatus } from '../../system/interrupt.ts';
import { checkOutputs, writeFile } from '../../system/output.ts';
import { CommandError, oneLine, linesText } from '../../system/terminal.ts';
import { loadPrepared } from '../shared/prepare.ts';
import { measureSeeds, withWorkerPool } from '../shared/shards.ts';
import { describeTrying } from '../sweep/sweep.ts';
import { AvailabilitySentences } from '../../../analysis/availability/report/sentences.ts';
import { itemsUnder, listGoals } from '../../../core/model/stated-failures.ts';
import { availabilityStatus, findAvailability } from './availability.ts';
import { findWeakSpots, planSearch, weakSpotsStatus, type WeakSpotsOptions } from './weak-spots.ts';
import type { Context } from '../shared/context.ts';
import { isSystem } from '../../../core/model/members.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';

export type ReportOptions = Omit<WeakSpotsOptions, 'shard' | 'merge' | 'json' | 'format'> & {
  readonly out: string;
  readonly language: string;
};

async function findCapacity({ scenario: given, registry }: Runnable, context: Context): Promise<Capacity | undefined> {
  const scenario = withoutFailures(given);
  return withWorkerPool(context, async (workerPool) =>
    searchCapacity(scenario, findLimited(scenario, undefined, registry), async (set, seeds, kind, estimate) => {
      context.terminal.progress?.(describeTrying(`${Number(set['scale'])} times the load`, estimate));
      const point = applySettings(scenario, { set }, registry);
      return measureSeeds(workerPool, point, seeds, { ...CAPACITY_METHOD, ...kind });
    }),
  );
}

/** Writes a scenario's availability and weak spots, and the capacity of a system, into one HTML file. */
export async function report(context: Context, name: string, options: ReportOptions): Promise<number> {
  const { terminal, catalog } = context;
  const { language, out, faults, seeds } = options;
  if (language !== 'en' && language !== 'zh') {
    throw new CommandError('--language is {text}; en or zh is expected', { text: shown(language) });
  }
  checkOutputs({ '--out': out }, await inputsOf(name, options, catalog));
  const loaded = await loadPrepared(name, options, context);
  const document = loaded.scenario.source?.document;
  // A goal without failures is refused, and not passed over.
  const isAsked = itemsUnder(document, 'failures').length + listGoals(document).length > 0;
  const availability = isAsked ? await findAvailability(loaded, options, context) : undefined;
  const weakSpots = await findWeakSpots(await planSearch(loaded, options, context));
  const hasCapacity = isSystem(loaded.scenario) && !restsOnDefaults(loaded.scenario);
  const capacity = hasCapacity && !weakSpots.interrupted ? await findCapacity(loaded, context) : null;
  if (weakSpots.interrupted || capacity === undefined || (isAsked && !availability)) {
    terminal.fail('netsplit: interrupted: no report is written');
    return interruptedStatus(context.signal());
  }
  // Settings and expectations are part of the model that the report holds.
  const again = [
    ...(faults === singleFaults.join() ? [] : ['--faults', faults.replaceAll(' ', '')]),
    ...(options.for === undefined ? [] : ['--for', `${weakSpots.baseline.forMs}ms`]),
    ...(seeds === undefined ? [] : ['--seeds', seeds]),
    ...(options.fixes ? ['--fixes'] : []),
  ];
  const request = {
    language,
    weakSpots,
    availability,
    capacity,
    fileName: path.basename(name),
    options: again,
  } as const;
  writeFile(out, new TextEncoder().encode(await writeReport(loaded.scenario, request, catalog)));
  const verdict = new Sentences(weakSpots.baseline, language).verdict(weakSpots.spots);
  const onTime = availability ? new AvailabilitySentences(availability.result, document, language).onTime : null;
  const lines = [onTime, reportCapacity(loaded.scenario, request).sentence, verdict].filter((line) => line !== null);
  await terminal.write(linesText(lines));
  terminal.fail(`netsplit: wrote ${oneLine(out)}`);
  return (
    weakSpotsStatus(weakSpots, options, context) ||
    (availability ? availabilityStatus(availability, loaded.scenario) : 0)
  );
}
