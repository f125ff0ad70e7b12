import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { completeSteps, inA, inB, step } from '../shared/scenarios/key-steps.ts';

export const keySteps: FamilySteps = {
  labels: {
    'commit.abort-timeout': ['timeout: {heard} of {managers} votes', '超时：只有 {heard}/{managers} 票'],
    'commit.commit': ['{heard} of {managers} agree', '{heard}/{managers} 同意'],
    'commit.commit_timeout': ['timeout: commits anyway', '超时：照样提交'],
    'commit.abort-recovered': ['no decision on disk', '磁盘上没有决定'],
    'commit.gone': ['no vote on disk', '磁盘上没有投票'],
    'commit.blocked': ['only {coordinator} may decide', '只有 {coordinator} 能决定'],
    'commit.elect': ['timeout: {coordinator} is silent', '超时：{coordinator} 无响应'],
    'commit.alone-abort': ['no pre-commit seen: abort', '未见预提交：中止'],
  },
  sentences: {
    'commit.prepared': say(
      '{node+} {node+:votes|vote} yes.',
      '{node+} 投赞成票。',
      'After a yes, a manager holds its locks until it knows the outcome.',
      '投了赞成票，就要一直持有锁，直到得知结果。',
    ),
    'commit.vote': say('{node} has a yes from {from+}.', '{node} 收到 {from+} 的赞成票。'),
    'commit.committed': say(
      '{node+} {node+:hears|hear} the decision, and {node+:commits|commit}.',
      '{node+} 得知决定，提交事务。',
    ),
    'commit.aborted': say(
      '{node+} {node+:learns|learn} of the abort, and {node+:aborts|abort} too.',
      '{node+} 得知事务已中止，也随之中止。',
    ),
    'commit.ask': say('{node+} {node+:asks|ask} the others for the outcome.', '{node+} 向其他节点询问结果。'),
    'commit.blocked': say(
      '{node+} {node+:is|are} blocked: only {coordinator} may decide.',
      '{node+} 被阻塞：只有 {coordinator} 能做决定。',
    ),
    'commit.pre-committed': say('The pre-commit of {from} reaches {node+}.', '{from} 的预提交到达 {node+}。'),
    lost_commit: say(
      'A commit needs everybody’s yes, and whoever has voted yes must learn the outcome.',
      '提交需要全体赞成；投了赞成票的节点必须得知结果才能继续。',
    ),
  },
  named: completeSteps({
    'commit-two-phase': {
      stepsBefore: ['commit.begin', 'commit.prepared', 'commit.commit', 'commit.committed'],
      steps: ['action.crash', 'commit.prepared', 'commit.ask', 'commit.abort-timeout', 'commit.aborted'],
    },
    'commit-refused': {
      stepsBefore: ['commit.begin', 'commit.prepared', 'commit.refuse', 'commit.abort-refused', 'commit.aborted'],
      steps: [
        'commit.begin',
        step('commit.prepared', { notes: 2 }),
        'commit.prepared',
        'commit.commit',
        'commit.committed',
      ],
    },
    'commit-blocked': {
      stepsBefore: ['commit.vote', 'action.crash', 'commit.ask', 'commit.blocked'],
      answerAt: 'end',
      steps: ['action.restart', 'commit.abort-recovered', 'commit.aborted'],
    },
    'commit-three-phase': {
      steps: [
        'action.crash',
        inA('commit.elect'),
        inB('commit.blocked'),
        inA('commit.take-over'),
        inA('commit.alone-abort'),
        inA('commit.aborted'),
      ],
    },
    'commit-backup': {
      stepsBefore: [
        'commit.pre-commit',
        'action.crash',
        'commit.pre-committed',
        'commit.take-over',
        'commit.backup-pre-commit',
        'commit.alone-commit',
        'commit.committed',
      ],
      steps: [
        'action.crash',
        'commit.elect',
        'commit.state',
        'commit.take-over',
        'commit.alone-abort',
        'commit.aborted',
      ],
    },
    'commit-split': {
      stepsBefore: ['commit.pre-committed', 'commit.acknowledged', 'commit.commit', 'commit.committed'],
      steps: [
        'action.partition',
        'commit.pre-committed',
        'commit.elect',
        'commit.commit',
        'commit.committed',
        'commit.alone-abort',
      ],
    },
    'commit-count': {
      stepsBefore: ['commit.prepared', 'commit.vote', 'commit.commit', 'commit.committed'],
      steps: ['action.crash', 'commit.gone', 'commit.prepared', 'commit.commit', 'commit.committed', 'commit.too-late'],
    },
  }),
};
