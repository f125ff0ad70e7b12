/** For the page's editor: each challenge of Gossip Glomers with its task, and code to begin with. */
import type { NodeChallenge } from '../../../core/contract/types.ts';
import { CHALLENGES, challenges, type ChallengeName } from '../../../protocols/maelstrom/challenges.ts';
import flood from './broadcast-flood.txt?raw';
import local from './broadcast-local.txt?raw';
import counter from './counter.txt?raw';
import echo from './echo.txt?raw';
import library from './library.txt?raw';
import log from './log.txt?raw';
import transactions from './transactions.txt?raw';
import uniqueIds from './unique-ids.txt?raw';

type Starter = readonly [en: string, zh: string, code: string, task: string];

const starters: { readonly [name in ChallengeName]: Starter } = {
  '1': ['Echo', '回显', echo, 'Answer with the text that the client has sent.'],
  '2': ['Unique ids', '唯一 ID', uniqueIds, 'Give no id twice, although the nodes cannot always reach each other.'],
  '3a': ['Broadcast on one node', '单节点广播', local, 'Keep every message. This code does: go on with 3b.'],
  '3b': [
    'Broadcast on five nodes',
    '五节点广播',
    local,
    'Pass each message on to the neighbours, with send(peer, body).',
  ],
  '3c': [
    'Broadcast under partitions',
    '网络分区下的广播',
    flood,
    'A partition drops messages.\nSend again until an answer comes: see rpc and reply.',
  ],
  '3d': ['Fast broadcast', '低延迟广播', flood, 'Choose better neighbours than those of the grid.'],
  '3e': ['Broadcast with few messages', '少发消息的广播', flood, 'Send several messages at once, with setInterval.'],
  '4': [
    'Grow-only counter',
    '只增计数器',
    counter,
    "In the end every node must read the sum of all adds.\nA store is at hand: await rpc('seq-kv', { type: 'read', key }).",
  ],
  '5a': ['Log on one node', '单节点日志', log, 'Keep a log for each key. This code does: go on with 5b.'],
  '5b': [
    'Log on two nodes',
    '双节点日志',
    log,
    "Both nodes must agree on every offset.\nA store is at hand: await rpc('lin-kv', { type: 'cas', key, from, to }).",
  ],
  '5c': [
    'Log with few messages',
    '少发消息的日志',
    log,
    'As 5b, with fewer messages: let each key belong to one node.',
  ],
  '6a': [
    'Transactions on one node',
    '单节点事务',
    transactions,
    'Run each transaction. This code does: go on with 6b.',
  ],
  '6b': [
    'Read uncommitted',
    '读未提交',
    transactions,
    'Pass the writes on to the other node, and answer during a partition too.\nThe check does not notice writes that stay on one node.',
  ],
  '6c': [
    'Read committed',
    '读已提交',
    transactions,
    'As 6b, and no transaction may see a part of another.\nThe check does not notice writes that stay on one node.',
  ],
};

function limitsOf(name: ChallengeName): readonly string[] {
  const { below } = challenges[name];
  if (!below) return [];
  const { messagesPerOperation, stableLatencyMedianMs: median, stableLatencyMaxMs: maximum } = below;
  return [
    `Stay below ${messagesPerOperation} messages per operation,`,
    `and a stable latency of ${median} ms (median) and ${maximum} ms (maximum).`,
  ];
}

export const nodeChallenges: readonly NodeChallenge[] = CHALLENGES.map((name) => {
  const [en, zh, code, task] = starters[name];
  const comment = [...task.split('\n'), ...limitsOf(name)].map((line) => `// ${line}\n`).join('');
  return {
    name,
    title: { en: `${name}. ${en}`, zh: `${name}. ${zh}` },
    run: { maelstrom: challenges[name].options },
    code: `#!/usr/bin/env node\n${comment}\n${code}\n${library}`,
  };
});
