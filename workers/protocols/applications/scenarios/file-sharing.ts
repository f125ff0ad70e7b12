/** Peers with lines of their own to the network share a file, over TCP. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tcpSettings } from '../../messaging/public.ts';
import { happens, parametersFor, scenarioOf, violates, type ScenarioBasics } from '../../shared/scenarios/builder.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import { bittorrentSettings } from '../bittorrent/settings.ts';

const peers: readonly NodeId[] = ['origin', 'p1', 'p2', 'p3', 'p4'];

/** A piece is one segment, as a capture shows it where the network card cuts segments into packets. */
const segmentBytes = 17_000;

type Draft = ScenarioBasics & {
  readonly config?: JsonObject;
  readonly parameters: readonly (keyof typeof bittorrentSettings)[];
};

function sharingScenario({ id, text, config = {}, parameters, ...rest }: Draft): Scenario {
  return scenarioOf(
    {
      id,
      family: 'application',
      text,
      topology: {
        nodes: nodesOf(['net', ...peers]),
        links: peers.map((peer) => link('net', peer, { latency: 15 * MILLISECOND, bandwidth: 10_000_000 })),
      },
      processes: [
        {
          protocol: 'tcp',
          nodes: peers,
          config: { carries: ['bittorrent'], nagle: false, timeoutMin: SECOND, segmentBytes },
        },
        {
          protocol: 'bittorrent',
          nodes: 'all',
          config: { peers, seeds: ['origin'], unchokeInterval: SECOND, ...config },
        },
      ],
      parameters: parametersFor('bittorrent', parameters),
      horizon: 8 * SECOND,
      ...rest,
    },
    { tcp: tcpSettings, bittorrent: bittorrentSettings },
  );
}

export const manyPeers = sharingScenario({
  id: 'application-file-sharing',
  text: {
    en: {
      title: 'BitTorrent: a file from many peers',
      watch:
        'Four peers download a file of 12 pieces that only “origin” has. In A they also upload to each other. In B all download from origin and share its bandwidth.',
      try: 'Once p1 in A has a piece, damage it on its disk: who notices it, and how?',
    },
    zh: {
      title: 'BitTorrent：从多个节点下载文件',
      watch:
        '只有 origin 有这个文件，共 12 个分片，另外四个节点要下载它。A 中节点之间也互相上传；B 中所有节点都只从 origin 下载，分摊它的带宽。',
      try: '等 A 里的 p1 拿到一个分片，就在它的磁盘上把它损坏：谁会发现，怎么发现？',
    },
  },
  suggestion: {
    label: { en: 'Damage a piece of p1', zh: '损坏 p1 的一个分片' },
    in: 'A',
    at: 269 * MILLISECOND,
    do: [{ kind: 'request', node: 'p1', process: 'bittorrent', request: { kind: 'damage', piece: 10 } }],
    expect: ['piecesRefused >= 1'],
  },
  parameters: ['sharing', 'selection', 'uploadSlots', 'unchokeInterval', 'pieces'],
  opening: { time: 250 * MILLISECOND, speed: 0.02, beside: { sharing: false } },
});

export const lastCopy = sharingScenario({
  id: 'application-last-copy',
  text: {
    en: {
      title: 'BitTorrent: rarest first saves the file',
      watch:
        'At 0.62 s the peer “origin” leaves. In A the peers fetched the rarest pieces first: together they have every piece, and complete the file. In B they asked in order, and all lack the same pieces.',
      try: 'Crash origin a little earlier, at 0.45 s. Can the peers in A still complete the file?',
    },
    zh: {
      title: 'BitTorrent：最稀有优先保住了文件',
      watch:
        '0.62 s 时 origin 离开。A 中各节点优先下载最稀有的分片，合起来拥有全部分片，所以都能下载完。B 中按顺序下载，各节点缺的是同样几片。',
      try: '让 origin 早一点崩溃，在 0.45 s。A 里的节点还能凑齐文件吗？',
    },
  },
  suggestion: {
    label: { en: 'Crash origin earlier', zh: '让 origin 早一点崩溃' },
    at: 450 * MILLISECOND,
    without: ['origin leaves'],
    do: [{ kind: 'crash', node: 'origin' }],
    expect: ['filesComplete = 0'],
  },
  parameters: ['selection', 'uploadSlots', 'pieces'],
  interventions: [happens('origin leaves', 620 * MILLISECOND, { kind: 'crash', node: 'origin' })],
  opening: { time: 550 * MILLISECOND, speed: 0.02, beside: { selection: 'in-order' } },
});

export const damagedPieces = sharingScenario({
  id: 'application-damaged-pieces',
  text: {
    en: {
      title: 'BitTorrent: hashes catch damaged pieces',
      watch:
        'p1 has the whole file when a disk error damages half of its pieces (×). The other peers join from 1 s on. They check the hash of each piece, drop a damaged one and fetch it elsewhere.',
      try: 'Turn off the rule that a piece is accepted only if its hash matches. Which peers accept a damaged piece?',
    },
    zh: {
      title: 'BitTorrent：哈希校验发现坏块',
      watch:
        'p1 下完整个文件后，磁盘故障损坏了它的一半分片（×）。其他节点从 1 s 起陆续加入，它们校验每个分片的哈希，丢弃损坏的，再向别的节点请求。',
      try: '关掉“哈希正确的分片才算数”。谁会收下损坏的分片？',
    },
  },
  suggestion: {
    label: { en: 'Skip the hash check', zh: '不校验哈希' },
    bugs: ['hash-unchecked'],
    expect: [violates('bittorrent.whole')],
  },
  config: { joins: [0, 0, SECOND, 1200 * MILLISECOND, 1400 * MILLISECOND] },
  parameters: ['selection', 'uploadSlots'],
  workload: [0, 2, 4, 6, 8, 10].map((piece) => ({
    time: 950 * MILLISECOND,
    node: 'p1',
    process: 'bittorrent',
    request: { kind: 'damage', piece },
  })),
  opening: { time: 990 * MILLISECOND, speed: 0.05 },
});
