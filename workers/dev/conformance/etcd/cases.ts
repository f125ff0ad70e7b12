/** Faults that strike a cluster at once, and are repaired at once. Members are numbers; member 0 leads at first. */
import type { Random } from '../suite.ts';

export type Case = {
  readonly members: number;
  readonly preVote: boolean;
  /** etcd's `heartbeat-interval` and `election-timeout`, in ms. */
  readonly heartbeat: number;
  readonly timeout: number;
  readonly faults: readonly (readonly [kind: 'crash' | 'stop' | 'pause', member: number])[];
  /** The directions in which all packets are lost. */
  readonly cuts: readonly (readonly [from: number, to: number])[];
};

/** What one run shows. */
export type Outcome = {
  /** For each member, what it serves during the faults: `w`rites, `l`inearizable and `s`erializable reads. */
  readonly serves: readonly string[];
  /** By how much each member's term has grown during the faults. */
  readonly terms: readonly number[];
  /** From the faults to the first new leader, in ms; null without one. */
  readonly electedAfter: number | null;
  /** All members serve again after the repair. */
  readonly recovers: boolean;
};

/** Elections are random, so Netsplit's result is one outcome for each of several seeds; etcd's is one. */
export type Result = readonly Outcome[];

/** Members are asked so many election timeouts after the faults, and have so many to answer. */
export const [ASKED_AFTER, ANSWERED_IN] = [7, 3];

export const range = (length: number): number[] => Array.from({ length }, (_item, index) => index);

function cutsAround(member: number, members: number, random: Random): Case['cuts'] {
  const others = range(members).filter((other) => other !== member);
  const peer = others[random(others.length)]!;
  const minority = members > 3 ? [member, peer] : [member];
  const [sent, received] = [
    others.map((other) => [member, other] as const),
    others.map((other) => [other, member] as const),
  ];
  const both = [...sent, ...received];
  const ofPeer = (pairs: Case['cuts']): Case['cuts'] => pairs.filter((pair) => pair.includes(peer));
  const partition = minority.flatMap((inside) =>
    range(members).flatMap((outside) =>
      minority.includes(outside) ? [] : [[inside, outside] as const, [outside, inside] as const],
    ),
  );
  const shapes = [both, partition, ofPeer(both), ofPeer(sent), ofPeer(received), sent, received];
  return shapes[random(shapes.length)]!;
}

export function generate(random: Random): Case {
  const members = 3 + 2 * random(2);
  const others = range(members).slice(1);
  const [faults, cuts]: [Case['faults'][number][], Case['cuts'][number][]] = [[], []];
  const count = [1, 1, 2, (members + 1) / 2][random(4)]!;
  const hitsLeader = random(3) > 0;
  for (const turn of range(count)) {
    const member = turn === 0 && hitsLeader ? 0 : others.splice(random(others.length), 1)[0]!;
    const kind = (['crash', 'stop', 'pause', 'cut', 'cut'] as const)[random(5)]!;
    if (kind === 'cut') cuts.push(...cutsAround(member, members, random));
    else faults.push([kind, member]);
  }
  // Twice etcd's defaults, or three times, so that a busy machine causes no election.
  const [heartbeat, timeout] = (
    [
      [200, 2000],
      [300, 3000],
      [200, 3000],
    ] as const
  )[random(3)]!;
  const distinct = [...new Map(cuts.map((cut) => [cut.join(), cut])).values()];
  return { members, preVote: random(2) === 0, heartbeat, timeout, faults, cuts: distinct };
}
