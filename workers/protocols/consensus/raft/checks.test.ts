import { describe, expect, test } from 'vitest';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { Json } from '../../../core/util/json.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { raftInvariants } from './checks.ts';
import { appendToLog, compactTo, emptyLog, truncateAfter, type Log } from './log.ts';
import type { Configuration, Entry, Progress, State } from './state.ts';

const entry = (term: number, data = `${term}`): Entry => ({ term, kind: 'command', data });
const logOf = (...terms: number[]): Log =>
  appendToLog(
    emptyLog,
    terms.map((term) => entry(term)),
  );
const configuration: Configuration = { voters: ['a', 'b', 'c'], votersOld: [], learners: [] };

type Server = Pick<
  State,
  'currentTerm' | 'votedFor' | 'log' | 'role' | 'commitIndex' | 'configuration' | 'progress' | 'round'
>;
const server: Server = {
  currentTerm: 1,
  votedFor: null,
  log: emptyLog,
  role: 'follower',
  commitIndex: 0,
  configuration,
  progress: [],
  round: 0,
};

type ScriptedEvent = {
  readonly node: string;
  readonly state: Partial<Server>;
  readonly start?: boolean;
  readonly note?: readonly [key: string, args?: NoteArgs];
};

/** Lets one check see what happens, and returns what it says each time something is wrong. */
function judge(name: string, script: readonly ScriptedEvent[]): NoteArgs[] {
  const invariant = raftInvariants.find((candidate) => candidate.name === name)!;
  const states = new Map<string, Json>();
  const wrong: NoteArgs[] = [];
  let value = invariant.initial;
  for (const [number, { node, state, start, note }] of script.entries()) {
    states.set(node, { ...server, ...state });
    const event: TapeEvent = {
      event: number,
      time: number,
      cause: null,
      node,
      process: 'raft',
      input: start ? { kind: 'start', reason: 'restart' } : { kind: 'timer', timer: 'election' },
      effects: [{ kind: 'persist' }, ...(note ? [{ kind: 'note', key: note[0], args: note[1] ?? {} } as const] : [])],
    };
    const worldView: WorldView = {
      time: number,
      nodes: [...states.keys()],
      links: [],
      traffic: [],
      isPaused: () => false,
      ownTime: (_node, time) => time,
      isUp: () => true,
      event: 0,
      disk: () => undefined,
      messages: () => [],
      isLinkUsable: () => true,
      state: (id) => states.get(id),
      config: () => undefined,
      routes: () => ({ size: 0, chunks: [] }),
    };
    const wanted = invariant.on.some(
      (asked) => asked === event.input.kind || asked === 'persist' || asked === note?.[0],
    );
    if (wanted) value = invariant.step(value, event, worldView, (args) => wrong.push(args));
  }
  return wrong;
}

const leads = (node: string, currentTerm: number, log: Log): ScriptedEvent => ({
  node,
  state: { role: 'leader', currentTerm, log },
  note: ['raft.leader'],
});
const has = (node: string, log: Log): ScriptedEvent => ({ node, state: { log } });
const commits = (node: string, currentTerm: number, log: Log, commitIndex: number): ScriptedEvent => ({
  node,
  state: { role: 'leader', currentTerm, log, commitIndex },
  note: ['raft.commit', { index: commitIndex }],
});
const applies = (node: string, log: Log, index: number): ScriptedEvent => ({
  node,
  state: { log },
  note: ['raft.apply', { index }],
});

describe('Figure 3 of the extended Raft paper', () => {
  test('Election Safety: at most one leader can be elected in a given term', () => {
    expect(
      judge('raft.election-safety', [leads('a', 1, emptyLog), leads('b', 2, emptyLog), leads('b', 2, emptyLog)]),
    ).toEqual([]);
    expect(judge('raft.election-safety', [leads('a', 1, emptyLog), leads('b', 1, emptyLog)])).toEqual([
      { node: 'b', other: 'a', term: 1 },
    ]);
  });

  describe('Leader Append-Only: a leader never overwrites or deletes entries in its log', () => {
    const log = logOf(1, 1, 2);
    test('appending and compacting is allowed', () => {
      const longer = appendToLog(log, [entry(3)]);
      expect(
        judge('raft.leader-append-only', [
          leads('a', 3, log),
          leads('a', 3, longer),
          leads('a', 3, compactTo(longer, 4)),
        ]),
      ).toEqual([]);
    });
    test('deleting is not', () => {
      expect(judge('raft.leader-append-only', [leads('a', 3, log), leads('a', 3, truncateAfter(log, 2))])).toEqual([
        { node: 'a', term: 3, index: 3 },
      ]);
    });
    test('overwriting is not', () => {
      expect(
        judge('raft.leader-append-only', [
          leads('a', 3, log),
          leads('a', 3, appendToLog(truncateAfter(log, 1), [entry(3), entry(3)])),
        ]),
      ).toEqual([{ node: 'a', term: 3, index: 2 }]);
    });
    test('a follower may', () => {
      expect(
        judge('raft.leader-append-only', [leads('a', 3, log), has('a', logOf(1)), leads('a', 5, logOf(1, 5))]),
      ).toEqual([]);
    });
  });

  describe('Log Matching: entries with the same index and term have the same logs before them', () => {
    test('logs may differ where terms do', () => {
      expect(
        judge('raft.log-matching', [has('a', logOf(1, 1, 2)), has('b', logOf(1, 1, 3)), has('b', logOf(1, 1, 2))]),
      ).toEqual([]);
    });
    test('the same index and term with another command is found', () => {
      expect(
        judge('raft.log-matching', [has('a', logOf(1, 1)), has('b', appendToLog(logOf(1), [entry(1, 'another')]))]),
      ).toEqual([{ node: 'b', other: 'a', index: 2, term: 1 }]);
    });
    test('a difference before an equal entry is found', () => {
      expect(judge('raft.log-matching', [has('a', logOf(1, 1, 3)), has('b', logOf(1, 2, 3))])).toEqual([
        { node: 'b', other: 'a', index: 3, term: 3 },
      ]);
    });
  });

  describe('Leader Completeness: a committed entry is in the logs of the leaders of all higher terms', () => {
    test('a leader that has it is fine, a snapshot stands for it', () => {
      const log = logOf(1, 1);
      expect(
        judge('raft.leader-completeness', [
          commits('a', 1, log, 2),
          leads('b', 2, logOf(1, 1)),
          leads('c', 3, compactTo(log, 2)),
        ]),
      ).toEqual([]);
    });
    test('the first missing one is told', () => {
      expect(judge('raft.leader-completeness', [commits('a', 1, logOf(1, 1), 2), leads('b', 2, logOf(1))])).toEqual([
        { node: 'b', term: 2, index: 2, entryTerm: 1 },
      ]);
    });
    test('an older leader that commits what a newer one does not have is found too', () => {
      expect(judge('raft.leader-completeness', [leads('b', 2, emptyLog), commits('a', 1, logOf(1), 1)])).toEqual([
        { node: 'b', term: 2, index: 1, entryTerm: 1 },
      ]);
    });
    test('what a follower lacks does not matter', () => {
      expect(judge('raft.leader-completeness', [commits('a', 1, logOf(1, 1), 2), has('b', emptyLog)])).toEqual([]);
    });
  });

  test('State Machine Safety: no other server applies a different entry for the same index', () => {
    expect(judge('raft.state-machine-safety', [applies('a', logOf(1, 1), 2), applies('b', logOf(1, 1), 2)])).toEqual(
      [],
    );
    expect(judge('raft.state-machine-safety', [applies('a', logOf(1, 1), 2), applies('b', logOf(1, 2), 2)])).toEqual([
      { node: 'b', other: 'a', index: 2, term: 2, otherTerm: 1 },
    ]);
  });
});

describe('Figure 2 of the extended Raft paper', () => {
  test('a server votes for one candidate a term, and remembers it after a crash', () => {
    const votes = (votedFor: string, currentTerm: number, start = false): ScriptedEvent => ({
      node: 'a',
      state: { votedFor, currentTerm },
      start,
    });
    expect(judge('raft.one-vote-a-term', [votes('b', 1), votes('b', 1, true), votes('c', 2)])).toEqual([]);
    expect(
      judge('raft.one-vote-a-term', [votes('b', 1), { node: 'a', state: {}, start: true }, votes('c', 1)]),
    ).toEqual([{ node: 'a', term: 1, first: 'b', second: 'c' }]);
  });
  test('currentTerm increases, across crashes too', () => {
    const term = (currentTerm: number, start = false): ScriptedEvent => ({ node: 'a', state: { currentTerm }, start });
    expect(judge('raft.term-monotonic', [term(1), term(3), term(3, true)])).toEqual([]);
    expect(judge('raft.term-monotonic', [term(3), term(0, true)])).toEqual([{ node: 'a', was: 3, term: 0 }]);
  });
  test('commitIndex increases, and begins again only with a start', () => {
    const commit = (commitIndex: number, start = false): ScriptedEvent => ({
      node: 'a',
      state: { commitIndex, log: logOf(1, 1, 1) },
      start,
    });
    expect(judge('raft.commit-monotonic', [commit(1), commit(3), commit(0, true), commit(2)])).toEqual([]);
    expect(judge('raft.commit-monotonic', [commit(3), commit(2)])).toEqual([{ node: 'a', was: 3, index: 2 }]);
  });
  test('commitIndex never lies beyond the log', () => {
    expect(judge('raft.commit-monotonic', [{ node: 'a', state: { commitIndex: 2, log: logOf(1) } }])).toEqual([
      { node: 'a', was: 1, index: 2, form: 'beyond' },
    ]);
  });
});

describe('an entry is committed once it is on a majority of the servers (section 5.3)', () => {
  const log = logOf(1);
  test('two of three are one', () => {
    expect(judge('raft.commit-replicated', [has('b', log), has('c', emptyLog), commits('a', 1, log, 1)])).toEqual([]);
  });
  test('one of three is none', () => {
    expect(judge('raft.commit-replicated', [has('b', emptyLog), has('c', emptyLog), commits('a', 1, log, 1)])).toEqual([
      { node: 'a', index: 1, holding: 1, servers: 3, majority: 2 },
    ]);
  });
  test('a joint configuration needs a majority of each half (section 6)', () => {
    const joint: Configuration = { voters: ['a', 'd', 'e'], votersOld: ['a', 'b', 'c'], learners: [] };
    const commit = commits('a', 1, log, 1);
    const run = [
      has('b', log),
      has('c', log),
      has('d', emptyLog),
      has('e', emptyLog),
      { ...commit, state: { ...commit.state, configuration: joint } },
    ];
    expect(judge('raft.commit-replicated', run)).toEqual([
      { node: 'a', index: 1, holding: 1, servers: 3, majority: 2 },
    ]);
  });
});

describe('the leader retries until all followers store all log entries (section 5.3)', () => {
  /** Heartbeats of `a`, each begun when `b` has answered the one before; `at` says how far `b` is by then. */
  const beats = (count: number, at: (beat: number) => Partial<Progress>): ScriptedEvent[] =>
    Array.from({ length: count }, (_item, beat) => {
      const known: Progress = {
        server: 'b',
        nextIndex: 1,
        matchIndex: 0,
        heardAt: 0,
        round: beat,
        snapshotOffset: null,
        probing: true,
        ...at(beat),
      };
      return {
        node: 'a',
        state: { role: 'leader', log: logOf(1, 1, 1), round: beat + 1, progress: [known] },
        note: ['raft.heartbeat-sent'],
      };
    });
  const judged = (count: number, at: (beat: number) => Partial<Progress>): NoteArgs[] =>
    judge('raft.followers-catch-up', beats(count, at));

  test('a follower that answers ten times and gets no further is stuck', () => {
    expect(judged(10, () => ({}))).toEqual([]);
    expect(judged(30, () => ({}))).toEqual([{ node: 'b', leader: 'a', term: 1, index: 0, lastIndex: 3, answers: 10 }]);
  });
  test('one that is sent the same part of a snapshot again and again is, too', () => {
    expect(judged(30, (beat) => ({ snapshotOffset: 64 * (beat % 2) }))).toHaveLength(1);
  });
  test.each<readonly [string, (beat: number) => Partial<Progress>]>([
    ['has all entries', () => ({ nextIndex: 4, matchIndex: 3 })],
    ['does not answer', () => ({ round: 0 })],
    ['gets a long snapshot', (beat) => ({ snapshotOffset: 64 * beat })],
    ['has a long log to compare', (beat) => ({ nextIndex: 100 - beat })],
  ])('one that %s is not', (_what, at) => expect(judged(30, at)).toEqual([]));
});

test('a leader that answers from its lease is the newest one (dissertation, section 6.4.1)', () => {
  const reads = (node: string, currentTerm: number): ScriptedEvent => ({
    node,
    state: { role: 'leader', currentTerm },
    note: ['raft.read-lease'],
  });
  expect(
    judge('raft.lease-holds', [leads('a', 1, emptyLog), reads('a', 1), leads('b', 2, emptyLog), reads('b', 2)]),
  ).toEqual([]);
  expect(judge('raft.lease-holds', [leads('a', 1, emptyLog), leads('b', 2, emptyLog), reads('a', 1)])).toEqual([
    { node: 'a', term: 1, leader: 'b', newest: 2 },
  ]);
});
