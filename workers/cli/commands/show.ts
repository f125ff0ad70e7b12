import { attachmentOf } from '../../core/model/attachment.ts';
import { predict, type Prediction } from '../../core/model/prediction.ts';
import { INLINE_BYTES_MAX, INLINE_PACKETS_MAX } from '../../io/captures/file.ts';
import { asScenario } from '../../io/file.ts';
import { withDeployment } from '../../io/simulate/deployment.ts';
import { simulated } from '../../io/simulate/simulate.ts';
import { readScenario } from '../../io/scenarios/scenario.ts';
import { warningsOf, type Warning } from '../../io/scenarios/warnings.ts';
import { findScenario, load } from '../system/input.ts';
import { CommandError, jsonText, printable, type Terminal } from '../system/terminal.ts';
import { captureOptionsOf, warnOfUnusedMask, type CaptureFlags } from './shared/capture-options.ts';
import { predictionLines } from './shared/prediction.ts';
import { warn } from './shared/warnings.ts';
import { shortened } from '../../io/scenarios/short/shorten.ts';
import type { Source } from '../../core/model/scenario.ts';
import { normalised, writeShort } from '../../io/scenarios/short/yaml.ts';
import type { Context } from './shared/context.ts';

export type ShowOptions = CaptureFlags & {
  readonly simulate?: true;
  readonly manifests?: string;
  readonly short?: true;
  readonly json?: true;
};

/** The answer comes first, and then the reasons to doubt it. */
function printFindings(prediction: Prediction | null, warnings: readonly Warning[], terminal: Terminal): void {
  const [answer, ...needs] = predictionLines(prediction).map((line) => `netsplit: ${line}`);
  if (answer) terminal.fail(answer);
  warn(warnings, terminal);
  for (const need of needs) terminal.fail(need);
}

/** YAML with LF, also for a file in JSON or from Windows. */
function plainYamlOf(source: Source): string {
  return normalised(writeShort(source.text?.trimStart().startsWith('{') ? { document: source.document } : source));
}

/** The full form is JSON in any case. @param more the trace files after the first */
export async function show(
  { terminal, catalog }: Context,
  name: string,
  more: readonly string[],
  { simulate, manifests, short, json, ...flags }: ShowOptions,
): Promise<number> {
  if (manifests !== undefined && !simulate) throw new CommandError('--manifests goes with --simulate');
  const found = await findScenario(name, catalog, {
    capture: captureOptionsOf(flags),
    mask: flags.mask,
    simulate,
    terminal,
    more,
  });
  warnOfUnusedMask(flags, found, terminal);
  if (!simulate && attachmentOf(found.scenario)) {
    throw new CommandError(
      '{name}: a scenario in JSON holds at most {maximum} packets ({megabytes} MB) or spans; run the file itself, or select a part of a capture with --from, --to or --filter',
      { name, maximum: INLINE_PACKETS_MAX, megabytes: INLINE_BYTES_MAX / 1e6 },
    );
  }
  const registry = simulate || (short && !found.scenario.source) ? await catalog.registry() : found.registry;
  const deployment = manifests === undefined ? undefined : await load(manifests, catalog, asScenario);
  const fitted = simulate ? simulated(found.scenario, registry) : found.scenario;
  // Parsed again, so that the keys are in the order of the schema.
  const scenario = readScenario(deployment ? withDeployment(fitted, deployment, registry) : fitted, registry);
  const limits = deployment ? warningsOf(deployment, registry).filter(({ key }) => key === 'warning.import-limit') : [];
  // Before any output, since the warnings run the scenario's code, which may fail.
  const warnings = [...warningsOf(scenario, registry), ...limits];
  const source = short && shortened(scenario, registry);
  const yaml = source && !json && plainYamlOf(source);
  // Escaping would change an unquoted YAML string, so such output is JSON, which is valid YAML too.
  await terminal.write(yaml && printable(yaml) === yaml ? yaml : jsonText(source?.document ?? scenario));
  // Last, because the model would push them off the screen.
  printFindings(predict(scenario.source?.document), warnings, terminal);
  return 0;
}
