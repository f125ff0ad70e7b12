import { judgeGoals } from '../../../analysis/availability/report/estimate.ts';
import { FixSearch } from '../../../analysis/availability/report/fix-search.ts';
import { AvailabilitySearch } from '../../../analysis/availability/report/search.ts';
import {
  AvailabilitySentences,
  availabilityWords,
  formatMinutes,
} from '../../../analysis/availability/report/sentences.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';
import type { AvailabilityReport, GroupAvailability } from '../../../core/contract/availability.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { listGoals } from '../../../core/model/stated-failures.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { interruptedStatus } from '../../system/interrupt.ts';
import { narrow, readLayout, type FormatOptions, type Layout } from '../../system/layout.ts';
import { strictStatus, type StrictOptions } from '../../system/strict.ts';
import { jsonText } from '../../system/terminal.ts';
import type { Context } from '../shared/context.ts';
import { loadPrepared, type ScenarioOptions } from '../shared/prepare.ts';
import { seedsOf, share, withWorkerPool } from '../shared/shards.ts';
import { warn } from '../shared/warnings.ts';

type Measuring = { readonly seeds?: string; readonly fixes?: true };
export type AvailabilityOptions = ScenarioOptions & FormatOptions & StrictOptions & Measuring;

const SEEDS_MAX = 100;

/** @returns undefined if the command is interrupted */
export async function findAvailability(
  { scenario: given }: Runnable,
  options: Measuring,
  context: Context,
): Promise<AvailabilityReport | undefined> {
  const seeds = options.seeds === undefined ? undefined : share(seedsOf(options.seeds, SEEDS_MAX));
  const scenario = { ...given, seed: seeds?.[0] ?? given.seed };
  const { terminal } = context;
  return withWorkerPool(context, async (pool) => {
    const runner = {
      size: pool.size,
      plan: pool.planAvailability,
      sample: pool.sampleTrial,
      listChanges: pool.listChanges,
    };
    const search = new AvailabilitySearch(runner);
    terminal.progress?.('without any failure');
    const result = await search.measure(scenario, {
      seeds,
      onProgress({ done, total, result: soFar, measured }) {
        const rows = soFar ? new AvailabilitySentences(soFar, scenario.source?.document, 'en').rows : [];
        const known = rows.filter(({ cost }) => !cost || measured.includes(cost.index)).slice(0, 8);
        terminal.progress?.(
          `${done} of ${total} trials`,
          known.map(({ name, minutes }) => `${name}: ${formatMinutes(minutes)} min`),
        );
      },
    });
    if (!options.fixes) return { result };
    return {
      result,
      fixes: await new FixSearch(search, scenario, ({ title }) => terminal.progress?.(`trying: ${title.en}`)).find(
        result,
      ),
    };
  });
}

function describeFigure({ group: _group, unknown: _unknown, failures, ...figure }: GroupAvailability) {
  const rows = failures.map(({ fault, target, everyS, forS, badMinutesPerMonth }) => {
    return { fault, target, everyS, forS, badMinutesPerMonth };
  });
  return { ...figure, failures: rows };
}

function describeAsJson({ id, source }: Scenario, { result, fixes }: AvailabilityReport) {
  const [all, ...groups] = result.groups;
  const goals = listGoals(source?.document);
  return {
    scenario: id,
    ...describeFigure(all!),
    groups: Object.fromEntries(groups.map((figure) => [figure.group.name, describeFigure(figure)])),
    combinations: result.combinations,
    doubts: new AvailabilitySentences(result, source?.document, 'en').doubts,
    expectations: judgeGoals(result, goals),
    ...(fixes && {
      fixes: fixes.map(({ title, note, set, result: after }) => {
        const { availability: value, low, high } = after.groups[0]!;
        return {
          text: title.en,
          note: note.en,
          set,
          availability: value,
          low,
          high,
          expectations: judgeGoals(after, goals),
        };
      }),
    }),
  };
}

function describeFix(
  { result, fixes }: AvailabilityReport,
  document: JsonObject,
  { line, item, code }: Layout,
): string {
  const text = availabilityWords('en');
  if (!fixes || new AvailabilitySentences(result, document, 'en').isMet) return '';
  const [best] = fixes;
  if (!best) return `\n${line(text('availability.fix.none'))}`;
  const after = new AvailabilitySentences(best.result, document, 'en');
  const heading = text(after.isMet ? 'availability.fix.enough' : 'availability.fix.best');
  const words = `${best.title.en}: ${after.sharesAfter(result)}. ${best.note.en}`.trim();
  return `\n${line(`${heading}:`)}${item(words, 1)}${code(best.diff, 'diff', 1)}`;
}

function describe(report: AvailabilityReport, document: JsonObject, layout: Layout): string {
  const text = availabilityWords('en');
  const sentences = new AvailabilitySentences(report.result, document, 'en');
  const heading = (['failure', 'when', 'minutes'] as const).map((name) =>
    text(`availability.column.${name}`).toLowerCase(),
  );
  const rows = sentences.rows.map(({ name, when, minutes }) => [name, when, formatMinutes(minutes)]);
  const verdicts = judgeGoals(report.result, listGoals(document)).map(
    ({ text: goal, met }) => `${met ? 'Met' : 'Not met'}: ${goal}`,
  );
  const lines = (all: readonly string[]): string => all.map(layout.line).join('');
  return [
    lines([`${sentences.onTime} ${sentences.minutes}`]),
    layout.table(heading, rows),
    lines([...sentences.groups, ...sentences.doubts, sentences.method, ...verdicts]) +
      describeFix(report, document, layout),
  ].join('\n');
}

/** Whether the goals are met. @returns the exit status */
export function availabilityStatus({ result }: AvailabilityReport, { source }: Scenario): number {
  return Number(new AvailabilitySentences(result, source?.document, 'en').isMet === false);
}

/** Weighs what the scenario's `failures` cost by how often they happen. */
export async function availability(context: Context, name: string, options: AvailabilityOptions): Promise<number> {
  const { terminal } = context;
  const layout = readLayout(options, narrow);
  const loaded = await loadPrepared(name, options, context);
  const { scenario, registry } = loaded;
  const unjudged = (options.expect ?? []).filter((text) => scenario.expect?.includes(text));
  const warnings = warn([...loaded.warnings, ...warningsOf(scenario, registry)], terminal);
  const report = await findAvailability(loaded, options, context);
  if (!report) return interruptedStatus(context.signal());
  const { document } = scenario.source!;
  await terminal.write(
    options.json ? jsonText({ ...describeAsJson(scenario, report), warnings }) : describe(report, document, layout),
  );
  const gaps = [
    ...unjudged.map((text) => `“${text}” was not judged: that takes a run.`),
    listGoals(document).length === 0 && 'Nothing is expected of the availability.',
    ...new AvailabilitySentences(report.result, document, 'en').doubts,
  ];
  return availabilityStatus(report, scenario) || strictStatus(gaps, { ...options, expect: unjudged }, terminal);
}
