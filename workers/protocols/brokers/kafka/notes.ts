import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const group = ['node', 'group'] as const;
const partition = ['node', 'partition'] as const;

export const notes = {
  'kafka.send': { weight: 56, slots: [...partition, 'broker', 'records', 'attempt'], about: partition },
  'kafka.send-again': { weight: 72, slots: [...partition, 'broker', 'records', 'attempt'], about: partition },
  'kafka.give-up': { weight: 84, slots: [...partition, 'records', 'attempts', 'error'], about: partition },
  'kafka.append': {
    weight: 52,
    slots: [...partition, 'producer', 'offset', 'records', 'inSync'],
    about: ['partition'],
    forms: { keyed: ['number', 'key'] },
  },
  'kafka.known': { weight: 76, slots: [...partition, 'offset', 'sequence'], about: ['partition'] },
  'kafka.too-few': { weight: 82, slots: [...partition, 'inSync', 'needed'], about: ['partition'] },
  'kafka.truncate': { weight: 84, slots: [...partition, 'from', 'records', 'highWatermark'], about: partition },
  'kafka.lead': {
    leads: true,
    weight: 86,
    slots: [...partition, 'was', 'epoch', 'inSync', 'end'],
    about: ['partition'],
    forms: { unclean: [] },
  },
  'kafka.slow': { weight: 84, slots: [...partition, 'followers', 'inSync', 'limit'], about: ['partition'] },
  'kafka.back': { weight: 80, slots: [...partition, 'followers', 'inSync', 'limit'], about: ['partition'] },
  'kafka.preferred': { weight: 84, slots: ['node', 'count'] },
  'kafka.shutdown': { weight: 84, slots: ['node', 'count'] },
  'kafka.too-large': { weight: 86, slots: ['node', 'number', 'bytes', 'limit'], about: ['node', 'number'] },
  'kafka.diverged': { weight: 86, slots: [...partition, 'offset', 'was'], about: partition },
  'kafka.static': { weight: 84, slots: [...group, 'member', 'instance'], about: ['group'] },
  'kafka.group-epoch': {
    weight: 84,
    slots: [...group, 'member', 'members', 'generation'],
    about: ['group'],
    forms: { left: [], silent: [] },
  },
  'kafka.latest': { weight: 85, slots: [...group, 'partition', 'offset'], about: ['group', 'partition'] },
  'kafka.failed': { weight: 86, slots: [...group, 'error'], about: group },
  'kafka.controller': { weight: 70, slots: ['node', 'brokers'] },
  'kafka.fence': { weight: 86, slots: ['node', 'controller', 'silent'], about: ['node'] },
  'kafka.retention': { weight: 80, slots: [...partition, 'records', 'start', 'left', 'bytes'], about: ['partition'] },
  'kafka.tombstone': { weight: 80, slots: [...partition, 'number', 'key'] },
  'kafka.compact': { weight: 80, slots: [...partition, 'records', 'start', 'left', 'bytes'], about: ['partition'] },
  'kafka.rebalance': {
    weight: 84,
    slots: [...group, 'member', 'members'],
    about: ['group'],
    forms: { new: [], again: [], left: [], silent: [] },
  },
  'kafka.generation': { weight: 66, slots: [...group, 'generation', 'members'], about: ['group'] },
  'kafka.assign': {
    weight: 64,
    slots: [...group, 'member', 'partitions', 'strategy'],
    about: ['group', 'member'],
    forms: { none: [] },
  },
  'kafka.assigned': {
    weight: 82,
    slots: [...group, 'partitions', 'added', 'generation'],
    about: group,
    forms: { none: [] },
  },
  'kafka.revoke': { weight: 83, slots: [...group, 'partitions', 'fetched'], about: group },
  'kafka.resume': { weight: 74, slots: [...group, 'partition', 'offset'], about: ['group', 'partition'] },
  'kafka.commit': {
    weight: 60,
    slots: [...group, 'partitions', 'offsets', 'records'],
    about: group,
    forms: { transaction: [] },
  },
  'kafka.seek': { weight: 84, slots: [...group, 'offset', 'partitions'], about: group },
  'kafka.fenced': { weight: 85, slots: [...group, 'partitions', 'uncommitted'], about: group },
  'kafka.too-slow': { weight: 86, slots: [...group, 'records', 'waited'], about: group },
  'kafka.decide': {
    weight: 76,
    slots: ['node', 'transaction', 'partitions'],
    about: ['transaction'],
    forms: { commit: [], abort: [] },
  },
  'kafka.shut-out': { weight: 86, slots: ['node', 'transaction'] },
  'kafka.timeout': {
    weight: 78,
    slots: ['node', 'broker', 'request', 'requests', 'waited'],
    about: ['node', 'broker'],
  },
} as const satisfies NoteKinds;

type SlotTypes = Record<'end' | 'offset', number> & Record<'partition', string>;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
