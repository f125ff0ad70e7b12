import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const client = ['node', 'client'] as const;
const server = ['node', 'broker'] as const;

export const notes = {
  'mqtt.connect': { weight: 56, slots: [...server, 'keepalive'], forms: { clean: [] } },
  'mqtt.connected': { weight: 62, slots: [...server, 'unfinished'], forms: { resumed: [] } },
  'mqtt.lost': { weight: 81, slots: [...server, 'again'], forms: { refused: [], silent: [] } },
  'mqtt.leave': { weight: 80, slots: server },
  'mqtt.session': { weight: 64, slots: [...client, 'unfinished', 'waiting'], forms: { resumed: [] } },
  'mqtt.gone': {
    weight: 82,
    slots: [...client, 'unfinished'],
    forms: { left: [], lost: [], silent: [], refused: [], replaced: [] },
  },
  'mqtt.expired': { weight: 83, slots: client },
  'mqtt.refuse': { weight: 83, slots: [...client, 'text'] },
  'mqtt.subscribed': { weight: 60, slots: [...client, 'filter', 'qos'] },
  'mqtt.will': { weight: 86, slots: [...client, 'topic', 'text'], forms: { silent: [] } },
  'mqtt.retain': { weight: 42, slots: ['node', 'topic', 'origin', 'text'], forms: { cleared: [] } },
  'mqtt.learn': { weight: 85, slots: ['node', 'topic', 'text', 'origin', 'number'], forms: { retained: [] } },
  'mqtt.twice': { weight: 84, slots: ['node', 'from', 'id', 'origin', 'number', 'topic'] },
  'mqtt.shutdown': { weight: 87, slots: ['node', 'messages'], forms: { saves: [] } },
  'mqtt.save': { weight: 50, slots: ['node', 'sessions', 'messages', 'retained'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'client' | 'group' | 'origin' | 'topic', string> & Record<'number', number>;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
