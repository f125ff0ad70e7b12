import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted, violates } from '../../shared/scenarios/builder.ts';
import { meshOf } from '../../shared/scenarios/topology.ts';
import { commitOn, commitScenario, oneAboveThree } from './build.ts';

export const twoPhase = commitScenario({
  id: 'commit-two-phase',
  text: {
    en: {
      title: 'Two-phase commit: all or nothing',
      watch:
        'TM asks three managers to do their part and to vote. When all have voted yes, it decides to commit and tells them.',
      try: 'Crash one manager before it has voted: the others have to undo their part. Then crash one after its vote, and see what it does when it is back.',
    },
    zh: {
      title: '两阶段提交：要么全做，要么全不做',
      watch: 'TM 请三个资源管理器执行各自的部分并投票。只有全部赞成，它才决定提交，并通知各资源管理器。',
      try: '让一个资源管理器在投票前崩溃：其他的必须撤销各自的部分。再让一个在投票后崩溃，看看它恢复后怎么做。',
    },
  },
  suggestion: {
    at: 30 * MILLISECOND,
    do: [{ kind: 'crash', node: 'R3' }],
    expect: [noted('commit.aborted', {}, { from: 2 })],
  },
  processes: commitOn(),
});

/** The time that every manager has for its part: enough for all but one. */
const limit = { patience: 25 * MILLISECOND };

export const refused = commitScenario({
  id: 'commit-refused',
  text: {
    en: {
      title: 'Two-phase commit: one no aborts all',
      watch:
        'Every manager has 25 ms for its part. R3 needs 40 ms, so it gives up and votes no. TM aborts, and the two that had voted yes undo their part.',
      try: 'Set “longest time for its work” to 50 ms: now all vote yes. Which is decided sooner, a commit or an abort?',
    },
    zh: {
      title: '两阶段提交：一票否决',
      watch:
        '每个资源管理器有 25 ms 完成自己的部分。R3 需要 40 ms，于是放弃并投反对票。TM 中止事务，另外两个投过赞成票的要撤销各自的部分。',
      try: '把“工作的最长时间”改成 50 ms。这样就会全体赞成。提交和中止，哪个更早决定？',
    },
  },
  suggestion: { set: { patience: 50 * MILLISECOND }, expect: [noted('commit.commit')] },
  processes: [
    ...commitOn(limit).map((spec) => ({ ...spec, nodes: ['TM', 'R1', 'R2'] })),
    ...commitOn({ ...limit, work: 40 * MILLISECOND }).map((spec) => ({ ...spec, nodes: ['R3'] })),
  ],
  parameters: [{ sets: [{ protocol: 'commit', config: 'patience' }] }],
});

/** The coordinator fails when everybody has voted, and nobody has been told. */
const crash = happens('crash', 52 * MILLISECOND, { kind: 'crash', node: 'TM' });

export const blocked = commitScenario({
  id: 'commit-blocked',
  text: {
    en: {
      title: 'Two-phase commit: a crashed coordinator blocks all',
      watch:
        'TM crashes when all votes are in. The managers ask each other, but none of them knows whether TM has decided. Until it is back, they hold their locks and wait.',
      try: 'Play on until the managers are blocked, then restart TM: what does it decide?',
    },
    zh: {
      title: '两阶段提交：协调者崩溃，全体阻塞',
      watch:
        '投票刚收齐，TM 就崩溃了。资源管理器互相询问，但都不知道 TM 是否已作出决定。在 TM 恢复之前，它们只能持锁等待。',
      try: '继续播放，直到资源管理器被阻塞，再重启 TM：它会怎样决定？',
    },
  },
  suggestion: {
    at: 0.5 * SECOND,
    do: [{ kind: 'restart', node: 'TM' }],
    expect: [noted('commit.aborted', {}, { from: 3 })],
  },
  processes: commitOn(),
  interventions: [crash],
  opening: { time: 48 * MILLISECOND, speed: 0.05, select: 'R1' },
});

export const threePhase = commitScenario({
  id: 'commit-three-phase',
  text: {
    en: {
      title: 'Three-phase commit: a crash blocks nobody',
      watch:
        'TM crashes in both runs when all votes are in. With two phases (B) the managers are blocked. With three (A), a commit has to follow a pre-commit. No manager has received one, so they can safely abort.',
      try: 'Play on until the managers time out: in A, R1 takes over and aborts; in B they block. Then restart TM to release those in B.',
    },
    zh: {
      title: '三阶段提交：崩溃不再造成阻塞',
      watch:
        '两边的 TM 都在投票收齐时崩溃。两阶段提交（B）下，资源管理器被阻塞。三阶段提交（A）下，必须先预提交才能提交；此时资源管理器都没有收到预提交，所以可以安全地中止。',
      try: '继续播放，直到资源管理器超时：A 里 R1 接替 TM 并中止事务，B 里它们被阻塞。再重启 TM，解除 B 里的阻塞。',
    },
  },
  suggestion: {
    in: 'B',
    at: SECOND,
    do: [{ kind: 'restart', node: 'TM' }],
    expect: [noted('commit.aborted', {}, { from: 3 })],
  },
  processes: commitOn({ phases: 3 }),
  interventions: [crash],
  opening: { time: 48 * MILLISECOND, speed: 0.05, select: 'R1', beside: { phases: 2 } },
});

/**
 * On these links a message takes some milliseconds to leave, so a crash can fall between the messages of one broadcast.
 */
const slowLinks = meshOf(['TM', 'R1', 'R2'], { latency: 10 * MILLISECOND, jitter: 0, bandwidth: 100_000 });

export const backup = commitScenario({
  id: 'commit-backup',
  text: {
    en: {
      title: 'Three-phase commit: a backup coordinator takes over',
      watch:
        'TM crashes while it sends the pre-commit, and only R3 gets it. R1 takes over as backup coordinator, hears of the pre-commit from R3, and has everybody commit.',
      try: 'Play it once. Then crash R3 as well, just after the pre-commit has reached it: what do the other two decide?',
    },
    zh: {
      title: '三阶段提交：后备协调者接手',
      watch: 'TM 在发送预提交的途中崩溃，只有 R3 收到。R1 作为后备协调者接手，从 R3 得知预提交，于是让所有节点提交。',
      try: '先播放一遍。再让 R3 在刚收到预提交时也崩溃：另外两个会怎样决定？',
    },
  },
  suggestion: { at: 85 * MILLISECOND, do: [{ kind: 'crash', node: 'R3' }], expect: [noted('commit.alone-abort')] },
  topology: {
    ...oneAboveThree,
    links: oneAboveThree.links.map((link) => slowLinks.find(({ id }) => id === link.id) ?? link),
  },
  processes: commitOn({ phases: 3, silence: 100 * MILLISECOND }),
  interventions: [happens('crash', 71 * MILLISECOND, { kind: 'crash', node: 'TM' })],
  opening: { time: 64 * MILLISECOND, speed: 0.02, select: 'R1' },
});

export const split = commitScenario({
  id: 'commit-split',
  text: {
    en: {
      title: 'Three-phase commit: a partition splits the decision',
      watch:
        'Three-phase commit assumes that a timeout means a crash, but a partition causes timeouts too. TM has just sent the pre-commit to R1, R2 and R3.',
      try: 'Make one manager commit and another one abort: cut R3 off from all others before the pre-commit reaches it, and play on.',
    },
    zh: {
      title: '三阶段提交：网络分区让决定不一致',
      watch: '三阶段提交假定超时就意味着崩溃，但网络分区同样会导致超时。TM 刚刚向 R1、R2 和 R3 发出预提交。',
      try: '让一个资源管理器提交，另一个中止：在预提交到达 R3 之前，把它与其他所有节点断开，然后继续播放。',
    },
  },
  suggestion: {
    label: { en: 'Cut R3 off', zh: '隔开 R3' },
    at: 56 * MILLISECOND,
    // Halfway, the cut in R1–R3 would lie on TM–R2.
    do: [{ kind: 'partition', cuts: [{ link: 'TM-R3' }, { link: 'R1-R3', position: 0.75 }, { link: 'R2-R3' }] }],
    expect: [violates('commit.atomic')],
  },
  processes: commitOn({ phases: 3 }),
  opening: { time: 56 * MILLISECOND, speed: 0.02, select: 'R3', paused: true },
});
