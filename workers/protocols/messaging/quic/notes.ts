import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const ends = ['node', 'peer'] as const;

export const notes = {
  'quic.connect': { weight: 80, slots: ends },
  'quic.accept': { weight: 60, slots: ends },
  'quic.open': { weight: 81, slots: [...ends, 'roundTrip'] },
  'quic.send': { weight: 40, slots: [...ends, 'number', 'stream', 'flying', 'window'] },
  'quic.read': { weight: 38, slots: [...ends, 'stream', 'from', 'until', 'expected'] },
  'quic.gap': { weight: 72, slots: [...ends, 'stream', 'missing', 'waiting'] },
  'quic.lost': { weight: 83, slots: [...ends, 'number', 'stream', 'largest'] },
  'quic.probe': { weight: 82, slots: [...ends, 'waited', 'tries'] },
  'quic.reset': { weight: 86, slots: ends },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { expected: number; from: number; stream: number }> {}
}
