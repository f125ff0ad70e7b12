/** Raft with `like: etcd` against etcd. */
import { execFileSync } from 'node:child_process';
import { closeLabsAtExit } from '../lab.ts';
import { installDebianPackage } from '../programs.ts';
import { quantile } from '../quantile.ts';
import type { Compared, Suite } from '../suite.ts';
import { generate, type Case, type Outcome, type Result } from './cases.ts';
import { PROGRAM, runOnEtcd } from './real.ts';
import { simulate } from './simulate.ts';

/** A term that stays must stay. One that grows may be off by one, because elections are counted in a fixed time. */
const isTermNear = (real: number, simulated: number): boolean =>
  real === 0 || simulated === 0 ? real === simulated : Math.abs(real - simulated) <= 1;

function differences({ timeout }: Case, [real]: Result, simulated: Result): string[] {
  const { serves, terms, electedAfter, recovers } = real!;
  const listed = (read: (outcome: Outcome) => unknown, outcomes: Result): string =>
    `${JSON.stringify(read(real!))}; Netsplit has ${[...new Set(outcomes.map((outcome) => JSON.stringify(read(outcome))))].join(' or ')}`;
  const alike = simulated.filter((outcome) => outcome.serves.join() === serves.join());
  if (alike.length === 0) return [`etcd serves ${listed((outcome) => outcome.serves, simulated)}`];
  const times = alike.flatMap((outcome) => outcome.electedAfter ?? []);
  // A split vote is rare in both, and costs up to two more election timeouts. The leader's term shows it.
  const splitVotes = Math.max(0, ...terms.filter((_term, at) => serves[at]!.includes('w')).map((term) => term - 1));
  const latest = Math.max(...times) + timeout * (0.5 + 2 * splitVotes);
  const isInTime =
    electedAfter === null
      ? times.length < alike.length
      : electedAfter >= Math.min(...times) - timeout / 4 && electedAfter <= latest;
  const haveGrownAlike = terms.every((term, at) => alike.some((outcome) => isTermNear(term, outcome.terms[at]!)));
  return [
    ...(haveGrownAlike ? [] : [`etcd's terms grow by ${listed((outcome) => outcome.terms, alike)}`]),
    ...(isInTime ? [] : [`etcd's new leader comes after (ms) ${listed((outcome) => outcome.electedAfter, alike)}`]),
    ...(alike.some((outcome) => outcome.recovers === recovers) ? [] : [`etcd recovers: ${recovers}`]),
  ];
}

function summarize(cases: readonly Compared<Case, Result>[]): string {
  const rowOf = (name: string, isHandedOver: boolean): string => {
    const chosen = cases.filter(
      ({ given, real }) =>
        real[0]!.electedAfter !== null &&
        isHandedOver === given.faults.some(([kind, member]) => kind === 'stop' && member === 0),
    );
    const cells = (['real', 'simulated'] as const).map((side) => {
      const times = chosen.flatMap((each) =>
        each[side].flatMap(({ electedAfter }) => (electedAfter === null ? [] : electedAfter / each.given.timeout)),
      );
      return [0.1, 0.5, 0.9].map((share) => quantile(times, share).toFixed(2)).join(', ');
    });
    return `| ${name} | ${chosen.length} | ${cells.join(' | ')} |`;
  };
  return [
    '| Time to a new leader, in election timeouts | Cases | etcd: p10, median, p90 | Netsplit |',
    '| --- | --- | --- | --- |',
    rowOf('the leader crashes, pauses or is cut off', false),
    rowOf('the leader is stopped gracefully', true),
  ].join('\n');
}

export const etcdSuite: Suite<Case, Result> = {
  name: 'etcd',
  compares:
    'Raft with `like: etcd` on 3 and 5 members, with and without PreVote, during up to three crashes, graceful stops, pauses, partitions, ' +
    'cuts and one-way cuts: who serves writes and both kinds of reads, the growth of terms, and the time to a new leader. See [below](#etcd)',
  departures: {},
  parallel: 8,
  prepare() {
    installDebianPackage('iproute2', '/bin/ip');
    installDebianPackage('etcd-server', PROGRAM);
    closeLabsAtExit();
    const version = /Version: (\S+)/.exec(execFileSync(PROGRAM, ['--version'], { encoding: 'utf8' }))![1];
    return Promise.resolve(`etcd ${version}`);
  },
  generate,
  runReal: runOnEtcd,
  simulate,
  differences,
  summarize,
};
