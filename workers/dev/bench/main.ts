/** The benchmarks that need no page. Ratios are of one run: times depend on the machine. */
import { readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { benchAblation } from './ablation.ts';
import { benchAvailability } from './availability/compare.ts';
import { benchBalance } from './balance.ts';
import { benchBrokers } from './brokers.ts';
import { benchCoordination } from './coordination.ts';
import { benchFailures } from './failures.ts';
import { describeMachine, MACHINE, markedParts, withFigures } from './figures.ts';
import { benchGrowth } from './growth.ts';
import { benchBugSwitches, benchClassicBugs, benchCorrectAlgorithms } from './hunt.ts';
import { benchKernel } from './kernel.ts';
import { benchExplore } from './explore.ts';
import { benchLinearizability } from './linearizability.ts';
import { benchMaelstrom } from './maelstrom.ts';
import { benchMessages } from './messages.ts';
import { benchLimit } from './peers/limit.ts';
import { benchAnswers } from './peers/answers.ts';
import { benchNs3 } from './peers/ns-3.ts';
import { benchPathVector } from './peers/path-vector.ts';
import { benchAsyncFlow } from './peers/asyncflow.ts';
import { benchOrdinaryRun, benchRelease } from './peers/release.ts';
import { benchSimPy } from './peers/simpy.ts';
import { benchTshark } from './peers/tshark.ts';
import { benchSpin } from './peers/spin.ts';
import { benchStart } from './peers/start.ts';
import { benchSweep } from './peers/sweep.ts';
import { benchSandbox } from './sandbox.ts';
import { benchRaft } from './raft.ts';
import { benchRouting } from './routing.ts';
import { benchSeek } from './seek.ts';
import { benchShortestPaths } from './shortest-paths.ts';
import { benchSizes } from './sizes.ts';
import { benchSliders } from './sliders.ts';
import { benchWeakSpots } from './weak-spots/compare.ts';
import { benchWire } from './wire.ts';

const parts: readonly {
  readonly name: string;
  readonly title: string;
  readonly run: () => string | Promise<string>;
}[] = [
  { name: 'start', title: 'Starting the command line', run: benchStart },
  { name: 'sweep', title: 'A sweep of 150 runs of 2,000 requests', run: benchSweep },
  { name: 'limit', title: 'The capacity of a system, beside an earlier release', run: benchLimit },
  { name: 'answers', title: 'Weak spots and availability, beside release 1.2.0', run: benchAnswers },
  { name: 'sandbox', title: 'An own algorithm in the sandbox, and as a module', run: benchSandbox },
  { name: 'maelstrom', title: 'Challenges of Gossip Glomers in the sandbox', run: benchMaelstrom },
  { name: 'run', title: 'A run of an ordinary design, beside an earlier release', run: benchOrdinaryRun },
  { name: 'asyncflow', title: 'A balancer and two servers, beside AsyncFlow', run: benchAsyncFlow },
  { name: 'simpy', title: 'A balancer and a system, beside SimPy', run: benchSimPy },
  { name: 'ablation', title: 'What an event of that system costs', run: benchAblation },
  { name: 'tshark', title: 'A capture of 40,000 packets, beside tshark', run: benchTshark },
  { name: 'ns-3', title: 'TCP, 50,000 segments and 0.1% loss, beside ns-3', run: benchNs3 },
  { name: 'spin', title: 'Two-phase commit with 7 managers, beside Spin', run: benchSpin },
  { name: 'path-vector', title: 'Path-Vector beside Link-State', run: benchPathVector },
  { name: 'release', title: 'Beside an earlier release', run: benchRelease },
  { name: 'growth', title: 'Each protocol at one and ten times the size', run: benchGrowth },
  { name: 'failures', title: 'Each kind of part dead, hung and cut off', run: benchFailures },
  { name: 'availability', title: 'Bad minutes a month, beside long runs', run: benchAvailability },
  { name: 'weak-spots', title: 'Weak spots, beside plain long runs', run: benchWeakSpots },
  { name: 'kernel', title: 'Kernel (the bare loop is 1)', run: benchKernel },
  { name: 'raft', title: 'Raft (the bare loop is 1)', run: benchRaft },
  { name: 'balance', title: 'Load balancing', run: benchBalance },
  { name: 'messages', title: 'Messages over TCP', run: benchMessages },
  { name: 'brokers', title: 'Messages through brokers', run: benchBrokers },
  { name: 'routing', title: 'Link-State in large networks', run: benchRouting },
  { name: 'coordination', title: 'A thousand members that gossip', run: benchCoordination },
  { name: 'explore', title: 'Every state of a small cluster', run: benchExplore },
  { name: 'hunt', title: 'Classic bugs: the first seed that fails', run: benchClassicBugs },
  { name: 'hunt-correct', title: 'The same algorithms without their bugs', run: benchCorrectAlgorithms },
  { name: 'hunt-switches', title: 'Built-in bug switches: the first seed that fails', run: benchBugSwitches },
  { name: 'linearizability', title: 'Linearizability of 10,000 operations', run: benchLinearizability },
  { name: 'seek', title: 'Seek', run: benchSeek },
  { name: 'sliders', title: 'From a slider’s value to its picture, in the course', run: benchSliders },
  { name: 'wire', title: 'Messages as bytes', run: benchWire },
  { name: 'sizes', title: 'Each protocol at its limit', run: benchSizes },
  // Last: the large graphs that it leaves behind slow down the collection of garbage for whoever comes after.
  { name: 'paths', title: 'Shortest paths (the bare loop is 1)', run: benchShortestPaths },
];

/** Names of the parts. */
export const benchParts: readonly string[] = parts.map((part) => part.name);

/**
 * Runs the parts and writes a table for each.
 * @param chosen names of parts; all where none is named
 * @param write takes a line
 */
export async function bench(chosen: readonly string[], write: (line: string) => void): Promise<void> {
  for (const { name, title, run } of parts) {
    if (chosen.length === 0 || chosen.includes(name)) write(`## ${title}\n\n${await run()}\n`);
  }
}

/**
 * Measures the parts that a document marks, and rewrites their tables.
 * @throws where a part gives no table because its peer is not installed; the document then stays as it is
 */
export async function writeFigures(file: string, write: (line: string) => void): Promise<void> {
  const texts = new Map([[MACHINE, describeMachine(os.loadavg()[0]!)]]);
  const marked = markedParts(readFileSync(file, 'utf8'));
  for (const { name, title, run } of parts.filter((part) => marked.includes(part.name))) {
    const text = await run();
    if (!text.includes('|')) throw new Error(text);
    write(`## ${title}\n\n${text}\n`);
    texts.set(name, text);
  }
  writeFileSync(file, withFigures(readFileSync(file, 'utf8'), texts));
}
