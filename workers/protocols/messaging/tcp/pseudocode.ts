import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/** Congestion control (RFC 5681, RFC 9438) and flow control. Windows are counted in segments. */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'TCP’s window', zh: 'TCP 的窗口' },
      lines: [
        {
          code: { en: 'cwnd = the initial window', zh: 'cwnd = 初始窗口' },
          notes: ['tcp.open'],
          variables: { cwnd: '{window}', rwnd: '{room} B' },
        },
        {
          code: { en: 'while in flight < cwnd: send', zh: 'while 在途数据 < cwnd: send' },
          notes: ['tcp.send', 'tcp.again'],
        },
        {
          code: { en: '  if rwnd is full: wait', zh: '  if rwnd 已满: wait' },
          notes: ['tcp.window-closed', 'tcp.window-probe', 'tcp.window-opens'],
        },
        {
          code: { en: 'on a new ACK:', zh: 'on 新的 ACK:' },
          notes: [
            'tcp.acknowledged:room',
            'tcp.acknowledged:unused',
            'tcp.acknowledged:fin',
            'tcp.acknowledged:recovery',
          ],
          variables: { cwnd: '{window}' },
        },
        {
          code: { en: '  if cwnd < ssthresh: cwnd += 1 per segment', zh: '  if cwnd < ssthresh: 每确认一段 cwnd += 1' },
          notes: ['tcp.acknowledged'],
          variables: { cwnd: '{window}', ssthresh: '{threshold}' },
        },
        {
          code: { en: '  else: cwnd += 1 per round trip', zh: '  else: 每个往返 cwnd += 1' },
          notes: ['tcp.acknowledged-steadily'],
          variables: { cwnd: '{window}', ssthresh: '{threshold}' },
        },
        {
          code: { en: '  (CUBIC: cwnd follows its curve)', zh: '  （CUBIC: cwnd 沿三次曲线增长）' },
          notes: ['tcp.acknowledged-steadily:cubic'],
          variables: { cwnd: '{window}', ssthresh: '{threshold}' },
        },
        {
          code: { en: 'on duplicate ACKs: count them', zh: 'on 重复的 ACK: 计数' },
          notes: ['tcp.duplicate'],
          variables: { duplicates: '{duplicates}' },
        },
        {
          code: {
            en: '  if lost: resend, ssthresh = cwnd / 2 (CUBIC: × 0.7)',
            zh: '  if 判定丢失: 重传，ssthresh = cwnd / 2（CUBIC: × 0.7）',
          },
          notes: ['tcp.fast-retransmit', 'tcp.late-is-lost'],
          variables: { ssthresh: '{threshold}' },
        },
        {
          code: {
            en: '  after recovery: cwnd = ssthresh (timeout, Tahoe: from 1)',
            zh: '  恢复后 cwnd = ssthresh（超时或 Tahoe: 从 1 增长）',
          },
          notes: ['tcp.mended'],
          variables: { cwnd: '{window}', ssthresh: '{threshold}' },
        },
        {
          code: { en: 'on timeout: resend, cwnd = 1', zh: 'on 超时: 重传，cwnd = 1' },
          notes: ['tcp.timeout'],
          variables: { 'next timeout': '{next} ms' },
        },
      ],
    },
  ],
};
