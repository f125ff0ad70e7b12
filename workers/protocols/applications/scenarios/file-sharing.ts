/** Peers, each with its own access link, share a file over TCP. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { happens, onAllNodes, parametersFor, type ProtocolDraft } from '../../shared/scenarios/builder.ts';
import { countOf, figure, lastOf, violates } from '../../shared/scenarios/question.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import type { bittorrentSettings } from '../bittorrent/settings.ts';
import { applicationScenario } from './build.ts';

const peers: readonly NodeId[] = ['origin', 'p1', 'p2', 'p3', 'p4'];

/** A piece is one segment, as a capture shows it where the network card cuts segments into packets. */
const segmentBytes = 17_000;

type Draft = ProtocolDraft<typeof bittorrentSettings>;

function sharingScenario({ config = {}, parameters, ...rest }: Draft): Scenario {
  return applicationScenario({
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
      onAllNodes('bittorrent', { peers, seeds: ['origin'], unchokeInterval: SECOND, ...config }),
    ],
    parameters: parametersFor('bittorrent', parameters),
    horizon: 8 * SECOND,
    ...rest,
  });
}

export const manyPeers = sharingScenario({
  id: 'application-file-sharing',
  text: {
    en: {
      title: 'BitTorrent: a file from many peers',
      watch:
        'Four peers download a file of 12 pieces that only “origin” has. In one run they share pieces; in the other all download from origin and share its bandwidth.',
      try: 'Four peers want the same file. Is it faster if they also upload to each other?',
    },
    zh: {
      title: 'BitTorrent：从多个节点下载文件',
      watch:
        '只有 origin 有这个文件，共 12 个分片，另外四个节点要下载它。一边的节点互传分片；另一边都只从 origin 下载，分摊它的带宽。',
      try: '四个节点要下载同一个文件。它们互相上传会更快吗？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Yes, all have it {increase.doneMs} sooner. They pass pieces on, so origin sends only {before.fromOrigin} pieces instead of {fromOrigin}.',
      zh: '会，全部下完早了 {increase.doneMs}。节点之间互传分片，origin 只需发送 {before.fromOrigin} 片，而不是 {fromOrigin} 片。',
    },
    figures: [
      lastOf('doneMs', 'bittorrent.piece', 'All done at', '全部下完的时刻'),
      countOf('fromOrigin', 'bittorrent.give', { node: 'origin' }, 'Pieces from origin', 'origin 发出的分片'),
    ],
    expect: ['doneMs > before', 'fromOrigin > before', 'filesComplete = 4', 'before.filesComplete = 4'],
  },
  parameters: ['sharing', 'selection', 'uploadSlots', 'unchokeInterval', 'pieces'],
  opening: { time: 270 * MILLISECOND, speed: 0.02, beside: { sharing: false } },
});

export const lastCopy = sharingScenario({
  id: 'application-last-copy',
  text: {
    en: {
      title: 'BitTorrent: rarest first, or in order?',
      watch:
        'Four peers download a file of 12 pieces from “origin” and from each other: in A the rarest piece first, in B in order. At 0.62 s origin leaves. Compare their pieces by then.',
      try: 'The only peer with the whole file leaves. Who can still finish: peers that fetch rarest first, or in order?',
    },
    zh: {
      title: 'BitTorrent：最稀有优先，还是按顺序？',
      watch:
        '四个节点从 origin 和彼此那里下载 12 个分片：A 先要最稀有的分片，B 按顺序要。0.62 s 时 origin 离开。比较这时各节点手里有哪些分片。',
      try: '唯一有完整文件的节点离开了。最稀有优先和按顺序下载，哪种还能下完？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Rarest first: between them the peers have every piece, and all finish. In order, they all lack the same pieces, and nobody does.',
      zh: '最稀有优先：各节点合起来拥有全部分片，所以都能下完。按顺序下载时，大家缺的是同样几片，谁也下不完。',
    },
    figures: [
      figure('filesComplete', 'Complete files', '完整的文件'),
      countOf('pieces', 'bittorrent.piece', 'Pieces downloaded', '下载的分片'),
    ],
    expect: ['before.filesComplete = 4', 'filesComplete = 0', violates('bittorrent.available')],
  },
  parameters: ['selection', 'uploadSlots', 'pieces'],
  interventions: [happens('origin leaves', 620 * MILLISECOND, { kind: 'crash', node: 'origin' })],
  opening: { time: 550 * MILLISECOND, speed: 0.02, beside: { selection: 'in-order' } },
});

export const damagedPieces = sharingScenario({
  id: 'application-damaged-pieces',
  text: {
    en: {
      title: 'BitTorrent: damaged pieces',
      watch:
        'p1 has the whole file when a disk error damages half of its pieces (×). The others join from 1 s on, and check each piece against its hash.',
      try: 'Half of p1’s pieces are damaged. What if the others do not check the hashes?',
    },
    zh: {
      title: 'BitTorrent：损坏的分片',
      watch: 'p1 下完整个文件后，磁盘故障损坏了它的一半分片（×）。其他节点从 1 s 起陆续加入，并校验每个分片的哈希。',
      try: 'p1 的分片坏了一半。如果其他节点不校验哈希呢？',
    },
  },
  suggestion: {
    label: { en: 'Skip the hash check', zh: '不校验哈希' },
    bugs: ['hash-unchecked'],
    answer: {
      en: 'They keep the damaged pieces, and no download ends intact. With the check, {before.filesComplete} do.',
      zh: '它们会收下损坏的分片，没有一份下载是完好的。校验哈希时，有 {before.filesComplete} 份完好。',
    },
    figures: [
      figure('filesComplete', 'Intact downloads', '完好的下载'),
      countOf('kept', 'bittorrent.piece', { damaged: true }, 'Damaged pieces kept', '收下的坏分片'),
    ],
    expect: [violates('bittorrent.whole'), 'filesComplete = 0', 'before.filesComplete > 1', 'kept >= 1'],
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
