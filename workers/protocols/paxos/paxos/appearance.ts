import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

/** How the page draws Paxos: phase 1 is orange, phase 2 violet. */
export const paxosAppearance: ProtocolAppearance<Message, Request> = {
  nodes: {
    disc: { name: 'paxos.node.server', outline: 'disc' },
    client: { name: 'paxos.node.client', outline: 'circle', end: true, setting: 'clients', offersWork: true },
  },
  members: () => ({ kinds: { disc: 'restart' }, cluster: 'disc', lists: { proposers: {}, acceptors: {} } }),
  glyphs: {
    Prepare: { shape: 'triangle', hue: 'orange', line: 'solid' },
    Promise: { shape: 'triangle', hue: 'orange', hollow: true },
    Accept: { shape: 'diamond', hue: 'violet', line: 'solid' },
    Accepted: { shape: 'diamond', hue: 'violet', hollow: true },
    Refused: { shape: 'diamond', hue: 'slate', hollow: true },
    Chosen: { shape: 'square', hue: 'blue', line: 'solid' },
    Propose: { shape: 'circle', hue: 'slate' },
    Proposed: { shape: 'circle', hue: 'slate', hollow: true },
    Read: { shape: 'square', hue: 'slate' },
    ReadReply: { shape: 'square', hue: 'slate', hollow: true },
  },
  detail(message) {
    if (message.kind === 'Accept') return `${message.ballot}: ${message.wish.value}`;
    if (message.kind === 'Promise' && message.accepted) {
      return `${message.ballot} (${message.accepted.ballot}: ${message.accepted.wish.value})`;
    }
    if ('wish' in message) return message.wish.value;
    return 'ballot' in message ? String(message.ballot) : '';
  },
  remembers: true,
  marks(message) {
    if (message.kind === 'Refused') return { refused: true };
    return message.kind === 'Promise' && message.accepted ? { entries: 1 } : {};
  },
  compares: { ballot: ({ numbers }) => numbers['ballot'] },
  roles: {
    proposer: { look: 'dashed', hue: 'orange' },
    'idle-proposer': { look: 'open', hue: 'orange' },
    acceptor: { look: 'open', hue: 'violet' },
    learner: { look: 'open', hue: 'slate' },
    informed: { look: 'solid', hue: 'blue' },
    client: { look: 'open', hue: 'slate' },
  },
  asks: [
    {
      id: 'propose-value',
      fields: [{ name: 'wanted', kind: 'text' }],
      offered: ({ role }) => role !== 'client' && role !== 'informed',
      request: (values): Request => ({ kind: 'propose', value: values['wanted'] ?? '' }),
    },
  ],
  challenges: [{ id: 'paxos.disagree', goal: [{ kind: 'check', invariant: 'paxos.agreement', violated: true }] }],
  requestText: (request) => (request.kind === 'propose' ? request.value : request.kind),
  pseudocode: true,
  notes,
};
