import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const request = ['node', 'client', 'request'] as const;
const about = ['client', 'request'] as const;
const atServer = [...request, 'server'] as const;
const aboutServer = ['node', 'server', 'target'] as const;
const unanswered = { refused: [], 'connect-timeout': [], reset: [] } as const;

export const notes = {
  'balance.arrive': { weight: 40, slots: [...request, 'key', 'work', 'to'], about },
  'balance.forgotten': { weight: 66, slots: ['node', 'client', 'requests'] },
  'balance.done': { weight: 52, slots: [...request, 'target', 'attempt', 'took'], about },
  'balance.fail': {
    weight: 74,
    slots: [...request, 'status', 'reason', 'took'],
    about,
    forms: { unanswered: [], timeout: [], 'rate-limit': [], error: [], overload: [] },
  },
  'balance.late': { weight: 20, slots: request },
  'balance.pick': {
    weight: 60,
    slots: [...request, 'attempt', 'key', 'server', 'target', 'policy', 'how', 'arithmetic'],
    about: [...about, 'attempt'],
    each: 'how',
    forms: { sticky: [], same: [], queued: [] },
  },
  'balance.panic': { weight: 30, slots: ['node', 'threshold'] },
  'balance.nobody': { weight: 76, slots: [...request, 'out', 'servers', 'threshold'], about, forms: { plain: [] } },
  'balance.wait': { weight: 50, slots: [...request, 'underway', 'waiting'] },
  'balance.overflow': { weight: 73, slots: [...request, 'underway', 'waiting'] },
  'balance.scale': {
    weight: 84,
    slots: ['node', 'from', 'to', 'requests', 'seconds', 'target', 'wanted', 'least', 'most'],
    forms: { limits: [] },
  },
  'balance.ready': { weight: 81, slots: [...aboutServer, 'ready', 'was'] },
  'balance.limit': { weight: 64, slots: [...request, 'limit'], about },
  'balance.abandoned': { weight: 30, slots: [...atServer, 'target'] },
  'balance.timeout': { weight: 68, slots: [...atServer, 'attempt', 'target', 'waited'] },
  'balance.retry': {
    weight: 67,
    slots: [...request, 'attempt', 'attempts', 'target', 'status', 'delay', 'retries', 'allowed'],
    forms: { ...unanswered, timeout: [], status: [] },
  },
  'balance.final': {
    weight: 66,
    slots: [...request, 'target', 'status', 'attempts'],
    forms: { attempts: [], failure: [], write: [], time: [] },
  },
  'balance.connect': { weight: 63, slots: [...request, 'target', 'seconds'] },
  'balance.backlog': { weight: 50, slots: [...request, 'waiting'], forms: { server: ['target'] } },
  'balance.expire': { weight: 73, slots: [...request, 'waited'] },
  'balance.suspend': { weight: 82, slots: [...aboutServer, 'fails', 'allowed', 'seconds'], forms: { trial: [] } },
  'balance.resume': { weight: 80, slots: [...aboutServer, 'fails'], forms: { answered: [] } },
  'balance.budget': { weight: 69, slots: [...request, 'retries', 'allowed'] },
  'balance.bad': { weight: 58, slots: [...atServer, 'target', 'status', 'limit'], forms: unanswered },
  'balance.reply': { weight: 34, slots: [...request, 'status', 'attempt', 'target'], forms: { failed: [] } },
  'balance.down': { weight: 82, slots: [...aboutServer, 'failures'], forms: { first: [] } },
  'balance.up': { weight: 80, slots: [...aboutServer, 'answers'] },
  'balance.eject': { weight: 83, slots: [...aboutServer, 'errors', 'seconds', 'times'] },
  'balance.spare': { weight: 65, slots: [...aboutServer, 'errors', 'out', 'servers', 'most'] },
  'balance.return': { weight: 79, slots: [...aboutServer, 'times', 'next'] },
  'balance.readmit': { weight: 79, slots: [...aboutServer, 'times', 'next'] },
  'balance.queue': { weight: 46, slots: [...atServer, 'waiting'], about },
  'balance.check': { weight: 42, slots: ['node', 'server', 'waiting'] },
  'balance.checked': { weight: 41, slots: ['node', 'server', 'waited', 'waiting'] },
  'balance.serve': { weight: 44, slots: [...atServer, 'waited', 'takes', 'waiting'], about },
  'balance.served': { weight: 48, slots: [...atServer, 'waited', 'busy', 'workers'], about },
  'balance.refuse': { weight: 72, slots: [...atServer, 'waiting'], about },
  'balance.error': { weight: 70, slots: atServer },
} as const satisfies NoteKinds;

type SlotTypes = Record<'limit' | 'ready' | 'requests' | 'retries' | 'server' | 'took' | 'waiting', number> &
  Record<'key' | 'policy' | 'target', string> & {
    arithmetic: readonly string[];
    to: string;
    from: string;
    'balance.scale': Record<'from' | 'to', number>;
    waited: number;
    takes: number;
    allowed: number | '∞';
    busy: number;
  };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
