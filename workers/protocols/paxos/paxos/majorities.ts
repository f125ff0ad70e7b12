/** The acceptors of the ballot that has come furthest, beside those on which the newest ballot builds. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { MajoritiesDiagram, Quorum } from '../../../core/model/presentation/diagram.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { maxBy } from '../../../core/util/list.ts';
import { DRAWN_MAX } from '../../shared/charts/diagrams.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { keysOfReaders, notesIn, readNote, type NoteReaders } from '../../shared/folds/notes.ts';
import { paxos } from './protocol.ts';
import { findCluster } from './result.ts';
import { acceptorsOf } from './roles.ts';
import type { Disk } from './state.ts';

type Ballot = {
  readonly ballot: number;
  readonly proposer: NodeId;
  readonly needed: number;
  /** The value that the proposer wanted, and the one that it asks to be accepted: null in phase 1. */
  readonly own: string;
  readonly value: string | null;
  readonly promised: readonly NodeId[];
  readonly accepted: readonly NodeId[];
};

/** In the order in which they began. */
type Ballots = readonly Ballot[];
type Noted = { readonly node: NodeId; readonly ballot: number };

const BALLOTS_KEPT = 8;

const isChosen = ({ accepted, needed }: Ballot): boolean => accepted.length >= needed;

function begin(ballots: Ballots, args: Noted & { readonly value: string; readonly majority: number }): Ballots {
  const { node: proposer, ballot, value: own, majority: needed } = args;
  if (ballots.some((each) => each.ballot === ballot)) return ballots;
  const kept = ballots.filter((each, at) => at > ballots.length - BALLOTS_KEPT || each === ballots.find(isChosen));
  return [...kept, { ballot, proposer, needed, own, value: null, promised: [], accepted: [] }];
}

function change(ballots: Ballots, ballot: number, changed: (before: Ballot) => Partial<Ballot>): Ballots {
  return ballots.map((each) => (each.ballot === ballot ? { ...each, ...changed(each) } : each));
}

const promise = (ballots: Ballots, { node, ballot }: Noted): Ballots =>
  change(ballots, ballot, ({ promised, value }) =>
    value === null ? { promised: [...new Set([...promised, node])] } : {},
  );

const accept = (ballots: Ballots, { node, ballot }: Noted): Ballots =>
  change(ballots, ballot, ({ accepted }) => ({ accepted: [...new Set([...accepted, node])] }));

/** A proposer that is an acceptor too accepts its own value without a note. */
function ask(
  ballots: Ballots,
  args: Noted & { readonly value: string; readonly from: readonly NodeId[] },
  worldView: WorldView,
): Ballots {
  const asked = change(ballots, args.ballot, () => ({ value: args.value, promised: args.from }));
  const state = stateOf(paxos, worldView, args.node);
  const isOwn = state?.role === 'server' && state.acceptor && state.accepted?.ballot === args.ballot;
  return isOwn ? accept(asked, args) : asked;
}

const readers: NoteReaders<Ballots, Ballots, [WorldView]> = {
  'paxos.prepare': begin,
  'paxos.prepare-again': begin,
  'paxos.prepare-given': begin,
  'paxos.promise': promise,
  'paxos.promise-accepted': promise,
  'paxos.ask': ask,
  'paxos.adopt': ask,
  'paxos.accept': accept,
};

/** @param phase whose members to show: those that have promised, or those that have accepted */
function quorumOf(of: Ballot, phase: 'promised' | 'accepted', all: number): Quorum {
  const { ballot, own, value } = of;
  const members = of[phase];
  const key =
    phase === 'promised' ? 'paxos.quorum.promised' : isChosen(of) ? 'paxos.quorum.chosen' : 'paxos.quorum.accepted';
  const worded = (text: string) => ({ key: 'paxos.quorum.value', args: { value: text } });
  return {
    members,
    title: { key, args: { ballot, count: members.length, all, value } },
    asker: {
      node: of.proposer,
      wants: worded(value ?? own),
      ...(value !== null && value !== own && { gaveUp: worded(own) }),
    },
  };
}

/** What an acceptor has accepted last. Learning the outcome overwrites that on its disk. */
function voteOf(ballots: Ballots, node: NodeId, worldView: WorldView) {
  const state = stateOf(paxos, worldView, node);
  const kept = state?.role === 'server' ? state : (worldView.disk(node, paxos.name) as Disk | undefined);
  const cast =
    kept?.chosen &&
    maxBy(
      ballots.filter(({ accepted }) => accepted.includes(node)),
      ({ ballot }) => ballot,
    );
  if (kept?.chosen) return cast ? { ballot: cast.ballot, value: cast.value } : null;
  return kept?.accepted ? { ballot: kept.accepted.ballot, value: kept.accepted.wish.value } : null;
}

function diagramOf(ballots: Ballots, acceptors: readonly NodeId[], worldView: WorldView): MajoritiesDiagram {
  const newest = ballots.at(-1);
  const earlier =
    ballots.find(isChosen) ?? maxBy(ballots.slice(0, -1).toReversed(), ({ accepted }) => accepted.length) ?? newest;
  const later = newest === earlier ? undefined : newest;
  const differs = earlier && later && isChosen(earlier) && isChosen(later) && earlier.value !== later.value;
  const servers = acceptors.map((node) => {
    const vote = voteOf(ballots, node, worldView);
    const holds = vote ? { key: 'paxos.quorum.vote', args: vote } : { key: 'paxos.quorum.nothing' };
    return {
      node,
      holds,
      of: vote && (vote.ballot === later?.ballot ? 'later' : 'earlier'),
    } as const;
  });
  const phaseOf = ({ accepted }: Ballot) => (accepted.length > 0 ? 'accepted' : 'promised');
  // Those that promised explain the later ballot's value, so they stay in the picture unless the same ones accept.
  const agree =
    later &&
    later.promised.every((node) => later.accepted.includes(node)) &&
    later.accepted.length === later.promised.length;
  return {
    kind: 'majorities',
    servers,
    needed: newest?.needed ?? 0,
    earlier: earlier ? quorumOf(earlier, phaseOf(earlier), acceptors.length) : null,
    later: later ? quorumOf(later, agree ? phaseOf(later) : 'promised', acceptors.length) : null,
    ...(differs && { conflict: { key: 'paxos.quorum.conflict' } }),
  };
}

export const majorities: ChartFold<Ballots> = {
  part: 'diagrams',
  on: keysOfReaders(readers),
  initial: [],
  step: (before, event, worldView) =>
    notesIn(event).reduce((ballots, note) => readNote(readers, ballots, note, worldView) ?? ballots, before),
  read(ballots, _time, worldView) {
    const cluster = findCluster(worldView);
    const acceptors = cluster ? acceptorsOf(cluster) : [];
    return acceptors.length > DRAWN_MAX ? {} : { diagrams: [diagramOf(ballots, acceptors, worldView)] };
  },
};
