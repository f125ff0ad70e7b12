// An algorithm's code in the service: consent, edits that repeat the run, and recordings of drafts.
import { expect, test } from 'vitest';
import { algorithmCode } from '../core/model/scenario.ts';
import type { Intervention } from '../core/model/intervention.ts';
import { ring } from '../io/code/testing/ring.ts';
import { createCatalog } from '../protocols/catalog.ts';
import { familyLoaders } from '../protocols/families.ts';
import { CONTRACT_VERSION, type Result, type BranchEdit, type Simulator } from './contract.ts';
import { createSimulator } from './simulator.ts';

const catalog = createCatalog(familyLoaders);
const small = ring.replace("name: 'ring-election',", "name: 'small', scenario: { nodes: 3 },");

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

const added = (action: Intervention): BranchEdit => ({ kind: 'add', at: { time: 1e7, done: 0, order: 0 }, do: action });
const edited = (code: string): BranchEdit => ({
  kind: 'draw',
  do: { kind: 'source', source: { document: { code } }, rerun: true },
});

/** The ring with seed 7; n2 crashes in branch 1, n5 too in branch 2, and branch 3 runs the small ring. */
async function drafts() {
  const simulator = createSimulator(catalog);
  const scenario = valueOf(await simulator.expand({ code: ring }));
  const { run } = valueOf(await simulator.open({ scenario, seed: 7 }));
  await simulator.branch(run, 0, added({ kind: 'crash', node: 'n2' }));
  await simulator.branch(run, 1, {
    kind: 'add',
    at: { time: 2e7, done: 0, order: 0 },
    do: { kind: 'crash', node: 'n5' },
  });
  return { simulator, run, last: valueOf(await simulator.branch(run, 2, edited(small))) };
}

async function readerWhoAgreesTo(...agreed: readonly string[]): Promise<Simulator> {
  const reader = createSimulator(catalog);
  await reader.hello(CONTRACT_VERSION, async (code) => agreed.includes(code));
  return reader;
}

const asksFor = (code: string) => ({ ok: false, problem: { key: 'code.consent', args: { code } } });

test('an edit keeps the seed and the interventions, and says how many no longer fit', async () => {
  const { last } = await drafts();
  expect(last.facts?.scenario.seed).toBe(7);
  expect(last.interventions.map((each) => each.do)).toEqual([{ kind: 'crash', node: 'n2' }]);
  expect(last.facts?.warnings).toContainEqual({ key: 'warning.interventions-dropped', args: { count: 1 } });
});

test.each([
  { branch: 2, code: ring },
  { branch: 3, code: small },
])('the recording of branch $branch holds its own draft alone, and repeats its tape', async ({ branch, code }) => {
  const { simulator, run } = await drafts();
  const recording = await simulator.export(run, branch, 0);
  expect(algorithmCode(recording.scenario)).toBe(code);
  const reader = await readerWhoAgreesTo(code);
  const opened = valueOf(await reader.openRecording(recording));
  expect(await reader.digest(opened.run, recording.branch, 12)).toBe(await simulator.digest(run, branch, 12));
});

test('every way in asks before it loads code', async () => {
  const { simulator, run } = await drafts();
  const recording = await simulator.export(run, 0, 0);
  const { scenario } = recording;
  const link = (await simulator.share(run, 0, 0))!;
  const reader = await readerWhoAgreesTo();
  const files = {
    'a.js': ring,
    'a.yaml': `code: ${JSON.stringify(ring)}`,
    'a.json': JSON.stringify(scenario),
    'b.json': JSON.stringify(recording),
  };
  const answers = await Promise.all([
    ...Object.entries(files).flatMap(([name, text]) => {
      const bytes = new TextEncoder().encode(text);
      return [reader.summarize(name, bytes), reader.openFile({ name, bytes })];
    }),
    reader.open({ scenario }),
    reader.openLink(link),
    reader.openRecording(recording),
    reader.readRecording(recording),
    reader.readShort(files['a.yaml']),
    reader.expand({ code: ring }),
    reader.save(recording),
    reader.hunt({ scenario, faults: [] }, [1]),
  ]);
  expect(answers).toEqual(answers.map(() => asksFor(ring)));
});

test('a second run with other code is asked for by itself, and branches with different code are refused', async () => {
  const { simulator, run } = await drafts();
  const first = await simulator.export(run, 0, 0);
  const link = (await simulator.share(run, 0, 0, { beside: await simulator.export(run, 3, 0) }))!;
  expect(await (await readerWhoAgreesTo(ring)).openLink(link)).toEqual(asksFor(small));
  const reader = await readerWhoAgreesTo(ring, small);
  expect(await reader.openLink(link)).toMatchObject({ ok: true });
  const edit = { kind: 'draw', do: { kind: 'source', source: { document: { code: small } } } };
  expect(await reader.openRecording({ ...first, branches: [{ parent: 0, edit }] })).toMatchObject({
    problem: { key: 'code.several' },
  });
});
