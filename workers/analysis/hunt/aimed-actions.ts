/** The actions of an aimed fault on the node and the packets of a step. */
import type { World } from '../../core/kernel/world.ts';
import type { FaultKind } from '../../core/model/fault.ts';
import type { Cut } from '../../core/model/intervention.ts';
import type { Send } from '../../core/model/presentation/tracer.ts';
import { MICROSECOND, MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { crash, isolation, partition, pause, type FaultAction, type Pair } from './faults.ts';
import { countSharedEntries } from './logs.ts';
import { findProcess, nextTimerOf } from './steps.ts';

/** The context in which a rule fires. */
type Aim = {
  readonly world: World;
  readonly process: string;
  readonly node: NodeId;
  readonly time: Nanoseconds;
  readonly links: readonly LinkSpec[];
  /** The packets that the step has put on those links, and one of them. */
  readonly sends: readonly Send[];
  readonly one: Send | undefined;
  /** How long the fault lasts. */
  readonly length: Nanoseconds;
  /** The longest of the run's timers. */
  readonly longest: Nanoseconds;
  /** A fraction for each of the packets. */
  readonly fraction: (packet: number) => number;
};

const lasting = ([breaks, mends]: Pair, length: Nanoseconds, after = 0): FaultAction[] => [
  { do: breaks, after, mend: { after: length, do: mends } },
];

function cutting(cuts: readonly Cut[], length: Nanoseconds, after = 0): FaultAction[] {
  return cuts.length === 0 ? [] : lasting(partition(cuts), length, after);
}

/** One direction of each of the node's links. */
function oneWay({ node, links, length }: Aim, isOutward: boolean): FaultAction[] {
  const own = links.filter(({ ends }) => ends.includes(node));
  return cutting(
    own.map(({ id, ends }) => ({ link: id, from: ends.find((end) => (end === node) === isOutward)! })),
    length,
  );
}

/** The time until the step's packets have left the node, or have arrived. */
function until(moment: 'transmitEnd' | 'arrive', { sends, time }: Aim): Nanoseconds {
  return 1 + Math.max(0, ...sends.map(({ flight }) => flight![moment] - time));
}

function shuffled(nodes: readonly NodeId[], fraction: (at: number) => number): readonly NodeId[] {
  const ranked = nodes.map((node, at) => ({ node, rank: fraction(at) }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ node }) => node);
}

/** The delay begins once the packet has left, because a crash destroys the packets that wait in their sender. */
function delayed({ packet, flight }: Send, by: Nanoseconds): FaultAction {
  return { do: { kind: 'delay', packet, by }, after: 1 + flight!.transmitEnd - flight!.queuedAt };
}

const lost = ({ packet }: Send): FaultAction => ({ do: { kind: 'drop', packet } });
const copied = ({ packet }: Send): FaultAction => ({ do: { kind: 'duplicate', packet } });

/** The step's packets arrive when the first of their receivers has just timed out, so two nodes act at once. */
function race({ world, process, time, sends, fraction }: Aim): FaultAction[] {
  const due = Math.min(...sends.map(({ to }) => nextTimerOf(world, to, process)));
  if (due === Infinity) return [];
  return sends.map((send, at) =>
    delayed(send, 1 + due - time + Math.floor(fraction(at) * (send.flight!.arrive - time))),
  );
}

/** Makes an old message the last one that its receiver gets from the node, so that no newer one repairs the damage. */
function lastWord({ node, links, time, one, length, longest }: Aim): FaultAction[] {
  if (!one) return [];
  return [
    delayed(one, length),
    ...lasting(isolation(node, links), 4 * longest, 1 + one.flight!.arrive + length - time),
  ];
}

/** Drops half of the packets, so that each majority is a bare and different one. The rest are delayed a little. */
function halve({ sends, length, fraction }: Aim): FaultAction[] {
  const ranked = sends.map((send, at) => ({ send, rank: fraction(at) })).sort((a, b) => a.rank - b.rank);
  return ranked.map(({ send, rank }, at) =>
    at < sends.length >> 1 ? lost(send) : delayed(send, Math.ceil((length * (1 - rank)) / 4)),
  );
}

/**
 * The node loses its peers, but keeps the sender of its last message, such as a client. Mostly it takes the largest
 * minority along, which goes on acknowledging entries that cannot be committed.
 */
function cutReceivers({ node, sends, links, length, fraction }: Aim): FaultAction[] {
  const used = new Set(sends.map(({ flight }) => flight!.link));
  const peers = [...new Set(sends.map(({ to }) => to))];
  const along = fraction(0) < 0.75 ? Math.max(0, (peers.length >> 1) - 1) : 0;
  const minority = new Set([node, ...shuffled(peers, (at) => fraction(at + 1)).slice(0, along)]);
  return cutting(along === 0 ? [...used].map((link) => ({ link })) : cutsAround(minority, peers, links), length);
}

/** The links between some nodes and the rest of their peers. */
function cutsAround(inside: ReadonlySet<NodeId>, peers: readonly NodeId[], links: readonly LinkSpec[]): readonly Cut[] {
  const isBetween = ({ ends }: LinkSpec): boolean =>
    ends.some((end) => inside.has(end)) && ends.some((end) => !inside.has(end) && peers.includes(end));
  return links.filter(isBetween).map(({ id }) => ({ link: id }));
}

/** A takeover begins after the repairs of earlier faults, which come a nanosecond after the step and would undo it. */
const AFTER_REPAIRS = 2;

/** The node's neighbours that run the same process. */
function peersOf({ world, process, node, links }: Aim): readonly NodeId[] {
  const neighbours = links.flatMap(({ ends }) => (ends.includes(node) ? ends.filter((end) => end !== node) : []));
  return neighbours.filter((peer) => findProcess(world, peer, process));
}

/** Isolates the node and the minority with the most similar logs, so that the least up-to-date nodes continue. */
function isolateAlike(aim: Aim): FaultAction[] {
  const { world, process, node, links, length, fraction } = aim;
  const peers = shuffled(peersOf(aim), fraction);
  const shared = (peer: NodeId): number =>
    countSharedEntries(findProcess(world, node, process)?.state, findProcess(world, peer, process)?.state);
  const alike = peers.toSorted((a, b) => shared(b) - shared(a)).slice(0, Math.max(0, (peers.length >> 1) - 1));
  return cutting(cutsAround(new Set([node, ...alike]), peers, links), length, AFTER_REPAIRS);
}

/** The node's peers are down until its timer expires, so it acts first: it wins the election. A minority may stay down. */
function timeOutFirst(aim: Aim): FaultAction[] {
  const { world, process, node, time, length, fraction } = aim;
  const due = nextTimerOf(world, node, process);
  if (due === Infinity) return [];
  const peers = shuffled(peersOf(aim), fraction);
  const late = fraction(peers.length) < 0.5 ? peers.length >> 1 : 0;
  return peers.flatMap((peer, at) =>
    lasting(crash(peer, 'kept'), due - time + (at < late ? length : 0), AFTER_REPAIRS),
  );
}

type Action = {
  readonly kinds: readonly FaultKind[];
  readonly weight: number;
  readonly act: (aim: Aim) => readonly FaultAction[];
};

/** The actions of rules, each with the kinds of fault that it requires. */
export const actions = {
  // The node crashes after sending, and restarts before its peers notice.
  bounce: {
    kinds: ['crash'],
    weight: 2,
    act: (aim) => lasting(crash(aim.node, 'synced'), 100 * MICROSECOND, until('transmitEnd', aim)),
  },
  crashBeforeSending: { kinds: ['crash'], weight: 3, act: ({ node, length }) => lasting(crash(node, 'kept'), length) },
  crashAfterSending: {
    kinds: ['crash'],
    weight: 1,
    act: (aim) => lasting(crash(aim.node, 'kept'), aim.length, until('transmitEnd', aim)),
  },
  timeOutFirst: { kinds: ['crash'], weight: 2, act: timeOutFirst },
  loseDisk: {
    kinds: ['disk-lost'],
    weight: 2,
    act: (aim) => lasting(crash(aim.node, 'lost'), MILLISECOND, until('transmitEnd', aim)),
  },
  pause: { kinds: ['pause'], weight: 2, act: ({ node, length }) => lasting(pause(node), length) },
  isolate: {
    kinds: ['partition'],
    weight: 3,
    act: ({ node, links, length }) => lasting(isolation(node, links), length),
  },
  isolateAfterArrival: {
    kinds: ['partition'],
    weight: 1,
    act: (aim) => lasting(isolation(aim.node, aim.links), aim.length, until('arrive', aim)),
  },
  cutReceivers: { kinds: ['partition'], weight: 4, act: cutReceivers },
  isolateAlike: { kinds: ['partition'], weight: 1, act: isolateAlike },
  cutOne: {
    kinds: ['cut'],
    weight: 3,
    act: ({ one, length }) => cutting(one ? [{ link: one.flight!.link }] : [], length),
  },
  mute: { kinds: ['one-way'], weight: 1, act: (aim) => oneWay(aim, true) },
  deafen: { kinds: ['one-way'], weight: 1, act: (aim) => oneWay(aim, false) },
  lose: { kinds: ['loss'], weight: 2, act: ({ one }) => (one ? [lost(one)] : []) },
  halve: { kinds: ['loss', 'delay'], weight: 1, act: halve },
  // As a change of priority in PCT (Burckhardt and others, ASPLOS 2010): other packets overtake this step's.
  delayAll: { kinds: ['delay'], weight: 2, act: ({ sends, length }) => sends.map((send) => delayed(send, length)) },
  scatter: {
    kinds: ['delay'],
    weight: 1,
    act: ({ sends, length, fraction }) =>
      sends.flatMap((send, at) =>
        fraction(at) < 0.5 ? [] : delayed(send, Math.ceil(length * (2 * fraction(at) - 1))),
      ),
  },
  race: { kinds: ['delay'], weight: 2, act: race },
  delayOne: { kinds: ['delay'], weight: 2, act: ({ one, length }) => (one ? [delayed(one, length)] : []) },
  delayLong: { kinds: ['stale'], weight: 1, act: ({ one, length }) => (one ? [delayed(one, 4 * length)] : []) },
  lastWord: { kinds: ['stale', 'partition'], weight: 2, act: lastWord },
  copy: { kinds: ['duplicate'], weight: 1, act: ({ one }) => (one ? [copied(one)] : []) },
  copyLate: {
    kinds: ['duplicate'],
    weight: 3,
    act: ({ one, length }) => (one ? [copied(one), delayed(one, length)] : []),
  },
} satisfies { readonly [name: string]: Action };

export type ActionName = keyof typeof actions;
