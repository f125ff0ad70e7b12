import { isObject } from '../../../core/util/json.ts';
import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';
import { valueText } from '../../shared/layers/command-text.ts';

/** How the page draws Multi-Paxos, in the colours of single-decree Paxos. */
export const multiPaxosAppearance: ProtocolAppearance<Message> = {
  spelling: 'Multi-Paxos',
  pseudocode: true,
  nodes: { disc: { name: 'multi-paxos.node.server', outline: 'disc' } },
  members: () => ({ kinds: { disc: 'restart' }, cluster: 'disc' }),
  glyphs: {
    Prepare: { shape: 'triangle', hue: 'orange', line: 'dashed' },
    Promise: { shape: 'triangle', hue: 'orange', hollow: true },
    Accept: { shape: 'diamond', hue: 'violet', line: 'solid' },
    Accepted: { shape: 'diamond', hue: 'violet', hollow: true },
    Heartbeat: { shape: 'dot', hue: 'blue', line: 'dotted' },
    HeartbeatReply: { shape: 'dot', hue: 'blue', hollow: true },
    Refused: { shape: 'triangle', hue: 'slate', hollow: true },
    Fetch: { shape: 'square', hue: 'teal' },
    Chosen: { shape: 'square', hue: 'teal', hollow: true },
  },
  detail: (message) => (message.kind === 'Prepare' || message.kind === 'Promise' ? String(message.ballot) : ''),
  marks(message) {
    if (message.kind === 'Refused') return { refused: true };
    const entries =
      message.kind === 'Promise' ? message.accepted.length : message.kind === 'Chosen' ? message.entries.length : 0;
    return entries > 0 ? { entries } : {};
  },
  compares: {
    ballot: ({ numbers }) => numbers['ballot'],
    slot: ({ numbers }) => numbers['lastSlot'],
    chosen: ({ numbers }) => numbers['chosen'],
  },
  termOf: ({ numbers }) => numbers['ballot'],
  termName: 'multi-paxos.term',
  roles: {
    leader: { look: 'solid', hue: 'blue', leads: true },
    candidate: { look: 'dashed', hue: 'orange' },
    follower: { look: 'open', hue: 'slate' },
  },
  asks: [
    {
      id: 'propose-slot',
      fields: [{ name: 'command', kind: 'text' }],
      offered: ({ role }) => role === 'leader',
      request: (values): Request => ({ kind: 'propose', data: values['command'] ?? '' }),
    },
    {
      id: 'lead',
      fields: [],
      offered: ({ role }) => role !== 'leader',
      request: (): Request => ({ kind: 'campaign' }),
    },
  ],
  challenges: [
    { id: 'multi-paxos.disagree', goal: [{ kind: 'check', invariant: 'multi-paxos.slot-agreement', violated: true }] },
  ],
  requestText: (request) => (isObject(request) && 'data' in request ? valueText(request['data']) : ''),
  notes,
};
