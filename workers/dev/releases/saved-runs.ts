/** The links, recordings and scenario files that a release leaves for `workers/io/released.slow.test.ts`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Intervention } from '../../core/model/intervention.ts';
import { builtinScenarios, catalog } from '../../protocols/registry.ts';
import type { Result } from '../../service/contract.ts';
import { createSimulator } from '../../service/simulator.ts';
import { ofTwelveFamilies } from '../../io/testing/released.ts';

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

/** With seed 7, the first link is cut after a twentieth of the run, and the last node crashes after a tenth. */
async function saveRun(id: string) {
  const simulator = createSimulator(catalog);
  const { run, scenario } = valueOf(await simulator.open({ scenario: id, seed: 7 }));
  const { links, nodes } = scenario.topology;
  const add = async (parent: number, share: number, action: Intervention): Promise<number> => {
    const at = { time: Math.round(scenario.horizon * share), done: 0, order: 0 };
    return valueOf(await simulator.branch(run, parent, { kind: 'add', at, do: action })).branch;
  };
  const withCut = await add(0, 0.05, { kind: 'cut', link: links[0]!.id });
  const branch = await add(withCut, 0.1, { kind: 'crash', node: nodes.at(-1)!.id });
  const playhead = await simulator.locate(run, branch, Math.round(scenario.horizon * 0.1));
  const link = await simulator.share(run, branch, playhead);
  const recording = valueOf(await simulator.save(await simulator.export(run, branch, playhead)));
  const file = valueOf(await simulator.save(scenario));
  await simulator.close(run);
  return { link, recording, file };
}

export async function writeSavedRuns(folder: string): Promise<void> {
  mkdirSync(folder);
  for (const { id } of builtinScenarios) {
    const { link, recording, file } = await saveRun(id);
    writeFileSync(path.join(folder, 'links.txt'), `${link}\n`, { flag: 'a' });
    if (!ofTwelveFamilies.includes(id)) continue;
    writeFileSync(path.join(folder, `${id}.json`), recording);
    writeFileSync(path.join(folder, `${id}.scenario.json`), file);
  }
}
