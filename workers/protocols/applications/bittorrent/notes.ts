import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
  'bittorrent.connect': { weight: 48, slots: ['node', 'peer', 'have', 'pieces'] },
  'bittorrent.lost': { weight: 76, slots: ['node', 'peer', 'asked'] },
  'bittorrent.ask': { weight: 54, slots: ['node', 'from', 'piece', 'copies', 'peers'], forms: { endgame: [] } },
  'bittorrent.give': { weight: 50, slots: ['node', 'to', 'piece', 'choked', 'waiting'] },
  'bittorrent.piece': {
    weight: 64,
    slots: ['node', 'from', 'piece', 'have', 'pieces', 'damaged', 'hash'],
    forms: { complete: [], untold: [] },
  },
  'bittorrent.damaged': { weight: 94, slots: ['node', 'from', 'piece', 'hash', 'expected'] },
  'bittorrent.choke': {
    weight: 58,
    slots: ['node', 'peer', 'bytes', 'slots', 'interested'],
    forms: { optimistic: [], choke: [] },
  },
  'bittorrent.harm': { weight: 85, slots: ['node', 'piece'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { piece: number }> {}
}
