import type { ProtocolLooks } from '../../../model/looks.ts';
import type { Message, Request } from './state.ts';

const counted = ['node', 'from', 'heard', 'managers'];

/** How atomic commit looks and how heavy its notes are. Voting is orange, the decision blue. */
export const commitLooks: ProtocolLooks<Message> = {
  nodes: { disc: { name: 'commit.node.manager', outline: 'disc' } },
  glyphs: {
    Begin: { shape: 'triangle', hue: 'orange', line: 'solid' },
    Prepared: { shape: 'triangle', hue: 'orange', hollow: true },
    Refused: { shape: 'triangle', hue: 'orange', hollow: true },
    PreCommit: { shape: 'diamond', hue: 'violet', line: 'solid' },
    PreCommitted: { shape: 'diamond', hue: 'violet', hollow: true },
    Commit: { shape: 'square', hue: 'blue', line: 'solid' },
    Abort: { shape: 'square', hue: 'slate', line: 'solid' },
    Ask: { shape: 'circle', hue: 'slate' },
    Answer: { shape: 'circle', hue: 'slate', hollow: true },
  },
  carries: () => [],
  marks: ({ kind }) => (kind === 'Refused' ? { refused: true } : {}),
  roles: {
    idle: { look: 'open', hue: 'slate' },
    working: { look: 'open', hue: 'orange' },
    prepared: { look: 'dashed', hue: 'orange' },
    'pre-committed': { look: 'dashed', hue: 'violet' },
    blocked: { look: 'solid', hue: 'orange' },
    committed: { look: 'solid', hue: 'blue' },
    aborted: { look: 'solid', hue: 'slate' },
  },
  asks: [{ id: 'begin', fields: [], offered: ({ numbers, role }) => numbers['coordinator'] === 1 && role === 'idle', request: (): Request => ({ kind: 'begin' }) }],
  challenges: [{ id: 'commit.block', roleAfterOneCrash: 'blocked' }, { id: 'commit.disagree', violates: 'commit.atomic' }],
  notes: {
    'commit.begin': { weight: 80, slots: ['node', 'managers'] },
    'commit.work': { weight: 40, slots: ['node', 'from'] },
    'commit.prepared': { weight: 62, slots: ['node', 'coordinator'] },
    'commit.refuse': { weight: 82, slots: ['node', 'from'] },
    'commit.vote': { weight: 50, slots: counted },
    'commit.acknowledged': { weight: 48, slots: counted },
    'commit.pre-commit': { weight: 84, slots: ['node', 'heard', 'managers'] },
    'commit.pre-committed': { weight: 56, slots: ['node', 'from'] },
    'commit.commit': { weight: 92, slots: ['node', 'heard', 'managers'] },
    'commit.abort-refused': { weight: 91, slots: counted },
    'commit.abort-timeout': { weight: 91, slots: counted },
    'commit.abort-recovered': { weight: 91, slots: counted },
    'commit.committed': { weight: 64, slots: ['node', 'from'] },
    'commit.aborted': { weight: 64, slots: ['node', 'from'] },
    'commit.too-late': { weight: 93, slots: ['node', 'from'] },
    'commit.gone': { weight: 81, slots: ['node', 'from'] },
    'commit.recover': { weight: 80, slots: ['node', 'phase'] },
    'commit.tell': { weight: 44, slots: ['node', 'from', 'phase'] },
    'commit.ask': { weight: 76, slots: ['node', 'coordinator'] },
    'commit.answer': { weight: 46, slots: ['node', 'from', 'phase'] },
    'commit.abort-for': { weight: 83, slots: ['node', 'from'] },
    'commit.blocked': { weight: 94, slots: ['node', 'asked', 'coordinator'] },
    'commit.alone-abort': { weight: 90, slots: ['node', 'from'] },
    'commit.alone-commit': { weight: 90, slots: ['node', 'from'] },
  },
};
