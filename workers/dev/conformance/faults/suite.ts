/** Each row of `weak-spots` beside the same failure of a real system. */
import { closeLabsAtExit, inRealTime } from '../lab.ts';
import type { Compared, Suite } from '../suite.ts';
import { runReal } from './real.ts';
import { listCases, loadOf, simulate } from './simulate.ts';
import type { Case, Result, System } from './system.ts';

const POINTS = 5;
const RECOVERY_MS = 1500;

const nameOf = ({ fault, nodes }: Case): string => `${fault} ${nodes.join('–')}`;
const percentOf = ({ failedShare }: Result): string => `${Math.round(100 * failedShare)}%`;
const recoveryOf = ({ recoversAfterMs: ms }: Result): string => (ms === null ? 'none' : `${(ms / 1000).toFixed(1)} s`);
const isShareClose = (a: Result, b: Result): boolean => 100 * Math.abs(a.failedShare - b.failedShare) <= POINTS;
const isHarmful = ({ failedShare }: Result): boolean => 100 * failedShare > POINTS;

function agrees(real: Result, simulated: Result): boolean {
  const [a, b] = [real.recoversAfterMs, simulated.recoversAfterMs];
  const recoversAlike = a === null || b === null ? a === b : Math.abs(a - b) <= RECOVERY_MS;
  return recoversAlike && isShareClose(real, simulated);
}

function differences(given: Case, real: Result, simulated: Result): readonly string[] {
  const [is, said] = [real, simulated].map((result) => `${percentOf(result)}, recovery ${recoveryOf(result)}`);
  return agrees(real, simulated) ? [] : [`${nameOf(given)} in ${given.model}: ${is}; Netsplit has ${said}`];
}

function summarize(cases: readonly Compared<Case, Result>[]): string {
  const misses = cases.filter(({ real, simulated }) => !agrees(real, simulated));
  const rows = misses.map(({ given, real, simulated }) => [
    `\`${given.model}\``,
    nameOf(given),
    ...[real, simulated].map(percentOf),
    ...[real, simulated].map(recoveryOf),
  ]);
  const head = ['Model', 'Failure', 'Failed or late: real', 'Netsplit', 'Recovery: real', 'Netsplit'];
  const table = [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
  const close = cases.filter(({ real, simulated }) => isShareClose(real, simulated));
  const harmful = cases.filter(({ real }) => isHarmful(real));
  const found = harmful.filter(({ simulated }) => isHarmful(simulated));
  const counts =
    `The share of failed or late work agrees within ${POINTS} points in ${close.length} of ${cases.length} cases. ` +
    `Of the ${harmful.length} failures that really cost over ${POINTS}% of the work, Netsplit finds ${found.length}.`;
  return misses.length > 0 ? `${counts} These cases differ in share or recovery:\n\n${table}` : counts;
}

export function faultsSuite(system: System): Suite<Case, Result> {
  const listAll = (): Case[] =>
    system.models
      .flatMap((model) => listCases(model, 1))
      .filter(({ fault, nodes }) => fault !== 'slow' || system.slowable.includes(nodes[0]!));
  return {
    name: `faults-${system.name}`,
    compares:
      `for each row of \`weak-spots\`, the share of the work that fails or is late (${POINTS} points), ` +
      `and the time to recover (${RECOVERY_MS / 1000} s). See [below](#single-failures)`,
    departures: {},
    listsMisses: true,
    parallel: 3,
    prepare() {
      closeLabsAtExit();
      return Promise.resolve(system.install());
    },
    countCases: () => listAll().length,
    generate(_random, seed) {
      const all = listAll();
      const given = { ...all[seed % all.length]!, seed: 1 + Math.floor(seed / all.length) };
      // Computed later, the load would delay the cases that are running.
      loadOf(given.model, given.seed);
      return given;
    },
    runReal: (given, slot) => inRealTime(() => runReal(system, given, slot)),
    simulate: (given) => ({ result: simulate(given), warnings: [] }),
    differences,
    summarize,
  };
}
