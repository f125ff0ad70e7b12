import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const ends = ['node', 'peer'] as const;
const timeout = [...ends, 'seq', 'waited', 'next', 'tries', 'window', 'threshold'] as const;
const acknowledged = [...ends, 'ack', 'until', 'was', 'window', 'threshold'] as const;
const reductions = { rounded: [], cubic: [], tahoe: [] } as const;
const arrived = [...ends, 'seq', 'bytes'] as const;

export const notes = {
  'tcp.connect': { weight: 80, slots: ends },
  'tcp.connect-again': { weight: 84, slots: timeout },
  'tcp.accept': { weight: 60, slots: [...ends, 'room'] },
  'tcp.open': { weight: 81, slots: [...ends, 'roundTrip', 'window', 'room'], forms: { unmeasured: [] } },
  'tcp.refuse': { weight: 82, slots: ends },
  'tcp.refused': { weight: 86, slots: ends },
  'tcp.half-open': { weight: 85, slots: ends },
  'tcp.reset': { weight: 86, slots: ends },
  'tcp.give-up': { weight: 88, slots: [...ends, 'tries'] },
  'tcp.send': {
    weight: 50,
    slots: [...ends, 'from', 'until', 'bytes', 'segments', 'flying', 'window'],
    forms: { byte: [] },
  },
  'tcp.small': { weight: 70, slots: [...ends, 'bytes', 'segment'] },
  'tcp.finish': { weight: 72, slots: [...ends, 'bytes'] },
  'tcp.close-again': { weight: 74, slots: timeout },
  'tcp.closed': { weight: 80, slots: [...ends, 'sent', 'received'] },
  'tcp.received': { weight: 30, slots: [...arrived, 'until'] },
  'tcp.read': { weight: 62, slots: [...ends, 'text', 'from', 'until'] },
  'tcp.gap': { weight: 58, slots: [...arrived, 'missing', 'beyond', 'messages'] },
  'tcp.gap-closed': { weight: 83, slots: [...arrived, 'until', 'readable'] },
  'tcp.twice': { weight: 40, slots: arrived },
  'tcp.acknowledge-late': { weight: 56, slots: [...ends, 'ack', 'waited'] },
  'tcp.acknowledged': {
    weight: 52,
    slots: acknowledged,
    forms: { room: ['room'], unused: [], fin: [], recovery: [], threshold: [] },
  },
  'tcp.acknowledged-steadily': { weight: 52, slots: acknowledged, forms: { cubic: [] } },
  'tcp.duplicate': { weight: 66, slots: [...ends, 'ack', 'duplicates', 'needed'], forms: { ignored: [] } },
  'tcp.fast-retransmit': {
    weight: 90,
    slots: [...ends, 'ack', 'seq', 'duplicates', 'needed', 'before', 'threshold', 'segment', 'bytes'],
    forms: reductions,
  },
  'tcp.late-is-lost': { weight: 85, slots: [...ends, 'seq', 'window', 'threshold'], forms: reductions },
  'tcp.again': { weight: 76, slots: [...ends, 'ack', 'seq', 'window', 'flying'] },
  'tcp.mended': { weight: 82, slots: [...ends, 'ack', 'window', 'threshold'] },
  'tcp.undo': { weight: 87, slots: [...ends, 'ack', 'window'] },
  'tcp.timeout': { weight: 89, slots: timeout },
  'tcp.tail-probe': { weight: 84, slots: [...ends, 'seq', 'roundTrip'], forms: { new: [] } },
  'tcp.window-closed': { weight: 83, slots: [...ends, 'left'] },
  'tcp.window-probe': { weight: 78, slots: [...ends, 'waited', 'next', 'left'] },
  'tcp.window-opens': { weight: 82, slots: [...ends, 'room'] },
  'tcp.window': { weight: 5, slots: [...ends, 'window', 'threshold'], forms: { open: [] } },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<
    typeof notes,
    { bytes: number; readable: number; from: number; peer: string; until: number; window: number }
  > {}
}
