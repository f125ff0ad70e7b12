import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

/** The protocol's appearance. Voting is orange, the decision blue. */
export const commitAppearance: ProtocolAppearance<Message> = {
  nodes: {
    disc: { name: 'commit.node.manager', outline: 'disc' },
    coordinator: { name: 'commit.node.manager', outline: 'disc', setting: 'coordinator' },
  },
  members: () => ({ kinds: { disc: 'restart' }, cluster: 'disc', lists: { managers: {} } }),
  glyphs: {
    Begin: { shape: 'triangle', hue: 'orange', line: 'solid' },
    Prepared: { shape: 'triangle', hue: 'orange', hollow: true },
    Refused: { shape: 'triangle', hue: 'slate', hollow: true },
    PreCommit: { shape: 'diamond', hue: 'violet', line: 'solid' },
    PreCommitted: { shape: 'diamond', hue: 'violet', hollow: true },
    Commit: { shape: 'square', hue: 'blue', line: 'solid' },
    Abort: { shape: 'square', hue: 'slate', line: 'solid' },
    Ask: { shape: 'circle', hue: 'slate' },
    Answer: { shape: 'circle', hue: 'slate', hollow: true },
  },
  marks: ({ kind }) => (kind === 'Refused' ? { refused: true } : {}),
  remembers: true,
  roles: {
    idle: { look: 'open', hue: 'slate' },
    working: { look: 'open', hue: 'orange' },
    prepared: { look: 'dashed', hue: 'orange' },
    'pre-committed': { look: 'dashed', hue: 'violet' },
    blocked: { look: 'solid', hue: 'orange' },
    committed: { look: 'solid', hue: 'blue' },
    aborted: { look: 'solid', hue: 'slate' },
  },
  asks: [
    {
      id: 'begin',
      fields: [],
      offered: ({ numbers, role }) => numbers['coordinator'] === 1 && role === 'idle',
      request: (): Request => ({ kind: 'begin' }),
    },
  ],
  challenges: [
    {
      id: 'commit.block',
      goal: [{ kind: 'roles', role: 'blocked', from: 1 }],
      allow: [
        { kind: 'action', action: 'crash', max: 1 },
        { kind: 'action', action: 'request' },
        { kind: 'action', action: 'configure' },
      ],
    },
    { id: 'commit.disagree', goal: [{ kind: 'check', invariant: 'commit.atomic', violated: true }] },
  ],
  pseudocode: true,
  notes,
};
