/** Opens the first run for the URL of a new algorithm, a new Maelstrom node, or a file of `netsplit serve`. */
import type { Result, RunInfo, Simulator } from '../../../workers/service/contract.ts';
import type { Source } from '../../../workers/core/model/scenario.ts';
import { challengeInRunId, exampleInRunId, isServed } from './addresses.ts';
import { agreeTo } from './consent.ts';
import { EMPTY, exampleCode } from './examples.ts';
import { servedNow } from './served.ts';

async function openSource(simulator: Simulator, id: string, source: Source): Promise<Result<RunInfo>> {
  const expanded = await simulator.expand(source.document);
  return expanded.ok ? simulator.open({ scenario: { ...expanded.value, id, source } }) : expanded;
}

function openCode(simulator: Simulator, id: string, code: string): Promise<Result<RunInfo>> {
  agreeTo(code);
  return openSource(simulator, id, { document: { code } });
}

async function openNode(simulator: Simulator, id: string): Promise<Result<RunInfo>> {
  const challenges = await simulator.nodeChallenges();
  const { title, run, code } = challenges.find(({ name }) => name === challengeInRunId(id)) ?? challenges[0]!;
  agreeTo(code);
  return openSource(simulator, id, { document: { title, run, code } });
}

export async function openOwnCode(simulator: Simulator, id: string): Promise<Result<RunInfo>> {
  if (challengeInRunId(id) !== undefined) return openNode(simulator, id);
  if (!isServed(id)) return openCode(simulator, id, await exampleCode(exampleInRunId(id)));
  const served = await servedNow(id);
  if (!served) return { ok: false, problem: { key: 'served.missing', args: {} } };
  if ('error' in served) return { ok: false, problem: { key: 'served.error', args: served } };
  if ('source' in served) return openSource(simulator, id, served.source);
  const opened = await openCode(simulator, id, served.code);
  // If the served code has errors, open an empty algorithm: the editor needs an open run to show those errors.
  return opened.ok ? opened : openCode(simulator, id, await exampleCode(EMPTY));
}
