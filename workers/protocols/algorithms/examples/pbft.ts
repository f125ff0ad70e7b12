/** The normal case of PBFT (Castro and Liskov 1999, section 4.2), for one request. The first node is the primary; there is no view change. */
import { defineProtocol, type Self } from '../own/interface.ts';

type Vote = { readonly kind: 'Prepare' | 'Commit'; readonly from: string; readonly value: string };
type State = {
  readonly lies: boolean;
  readonly value: string | null;
  readonly votes: readonly Vote[];
  readonly prepared: boolean;
  readonly committed: boolean;
};
type Message = { readonly kind: 'Pre-prepare' | Vote['kind']; readonly value: string };

/** The liar tells the first half of the nodes A and the second half B, and votes for what it has told each. */
function lie(self: Self<Message>, kinds: readonly Message['kind'][]): void {
  for (const [at, peer] of self.peers.entries()) {
    const value = 2 * at < self.peers.length ? 'A' : 'B';
    if (peer !== self.id) for (const kind of kinds) self.send(peer, { kind, value });
  }
}

function tellAll(self: Self<Message>, message: Message): void {
  for (const peer of self.peers) self.send(peer, message);
}

function countVotes({ value, votes }: State, kind: Vote['kind']): number {
  return new Set(votes.filter((vote) => vote.kind === kind && vote.value === value).map(({ from }) => from)).size;
}

/** Of 3f + 1 nodes any two sets of 2f + 1 share an honest one. The primary's proposal counts as its Prepare. */
function advanced(self: Self<Message>, state: State): State {
  const { value } = state;
  const faulty = Math.floor((self.peers.length - 1) / 3);
  const quorum = self.bug('small-quorum') ? faulty + 1 : Math.ceil((self.peers.length + faulty + 1) / 2);
  const prepared = value !== null && countVotes(state, 'Prepare') >= quorum;
  const committed = prepared && countVotes(state, 'Commit') >= quorum;
  if (prepared && !state.prepared) tellAll(self, { kind: 'Commit', value });
  if (committed && !state.committed) self.note('commits', { value, quorum });
  return { ...state, prepared, committed };
}

export default defineProtocol<State, Message>({
  name: 'pbft',
  settings: { liar: 'n1' },
  start(self, { liar }) {
    const [lies, isPrimary] = [self.id === liar, self.id === self.peers[0]];
    if (lies) lie(self, [isPrimary ? 'Pre-prepare' : 'Prepare', 'Commit']);
    else if (isPrimary) tellAll(self, { kind: 'Pre-prepare', value: 'A' });
    return { lies, value: null, votes: [], prepared: false, committed: false };
  },
  receive(self, state, from, { kind, value }) {
    if (state.lies) return state;
    if (kind !== 'Pre-prepare') return advanced(self, { ...state, votes: [...state.votes, { kind, from, value }] });
    if (state.value !== null || from !== self.peers[0]) return state;
    if (from !== self.id) tellAll(self, { kind: 'Prepare', value });
    return advanced(self, { ...state, value, votes: [...state.votes, { kind: 'Prepare', from, value }] });
  },
  label: ({ lies }) => (lies ? 'A / B' : null),
  table: (state) =>
    state.lies
      ? null
      : { value: state.value, Prepare: countVotes(state, 'Prepare'), Commit: countVotes(state, 'Commit') },
  role: ({ lies, prepared, committed }) => (lies ? 'lies' : committed ? 'committed' : prepared ? 'prepared' : null),
  roles: { lies: 'orange', prepared: 'blue', committed: 'teal' },
  invariants: {
    'honest nodes commit the same value': (states) =>
      new Set(
        Object.values(states)
          .filter(({ committed }) => committed)
          .map(({ value }) => value),
      ).size <= 1,
  },
  metrics: {
    committedValues: (states) =>
      new Set(Object.values(states).flatMap(({ committed, value }) => (committed ? [value] : []))).size,
  },
  bugs: { 'small-quorum': { en: 'A quorum has 2f + 1 of 3f + 1 nodes', zh: '法定人数是 3f + 1 个节点中的 2f + 1 个' } },
  texts: {
    committedValues: { en: 'Values committed', zh: '提交的不同值' },
    value: { en: 'value', zh: '值' },
    lies: { en: 'Lies', zh: '说谎' },
    prepared: { en: 'Prepared', zh: '已准备' },
    committed: { en: 'Committed', zh: '已提交' },
    commits: {
      en: '{node} has at least {quorum} commits for {value}, and executes it.',
      zh: '{node} 收到至少 {quorum} 个对 {value} 的提交，开始执行。',
    },
    'honest nodes commit the same value': { en: 'Honest nodes commit the same value', zh: '诚实节点提交相同的值' },
    'honest nodes commit the same value.violated': {
      en: 'Honest nodes committed different values',
      zh: '诚实节点提交了不同的值',
    },
    liar: { en: 'The node that lies', zh: '说谎的节点' },
  },
  scenario: {
    title: { en: 'PBFT: agreement although one node lies', zh: 'PBFT：有节点说谎，照样达成一致' },
    watch: {
      en: 'The primary n1 lies: it proposes A to n2, and B to n3 and n4. A value needs three of four votes in two rounds, Prepare and Commit. So only B can win, and n2 commits nothing.',
      zh: '主节点 n1 说谎：向 n2 提议 A，向 n3 和 n4 提议 B。一个值要在 Prepare 和 Commit 两轮里都拿到四票中的三票，所以只有 B 能提交，n2 什么也不提交。',
    },
    try: {
      en: 'One of four nodes lies. Would two votes be enough instead of three?',
      zh: '四个节点里有一个在说谎。两票够不够，还是必须三票？',
    },
    suggestion: {
      label: { en: 'Use a quorum of two', zh: '法定人数改为 2' },
      bugs: ['small-quorum'],
      answer: {
        en: 'No. The liar’s vote completes a quorum on both sides, so honest nodes commit {committedValues} different values.',
        zh: '两票不够。说谎者的一票让两边都凑够了票数，诚实节点提交了 {committedValues} 个不同的值。',
      },
      figures: [{ name: 'committedValues', label: { en: 'Values committed', zh: '提交的不同值' } }],
      expect: ['committedValues > 1', 'before.committedValues <= 1'],
    },
    nodes: 4,
    links: { latency: '20ms', jitter: '30ms' },
    opening: { time: '1ms' },
  },
});
