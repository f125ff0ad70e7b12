import type { Json } from '../../../core/util/json.ts';
import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';

const answered = ['node', 'from', 'ballot', 'promised'];

function isPropose(request: Json): request is Extract<Request, { kind: 'propose' }> {
  return typeof request === 'object' && request !== null && 'data' in request;
}

/**
 * How the page draws Multi-Paxos, in the colours of single-decree Paxos. `weight` ranks the protocol's log messages for
 * display as captions.
 */
export const multiPaxosAppearance: ProtocolAppearance<Message> = {
  spelling: 'Multi-Paxos',
  pseudocode: true,
  nodes: { disc: { name: 'multi-paxos.node.server', outline: 'disc' } },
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
  versionsIn: () => [],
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
  requestText: (request) =>
    isPropose(request) ? (typeof request.data === 'string' ? request.data : JSON.stringify(request.data)) : '',
  notes: {
    'multi-paxos.recover': { weight: 82, slots: ['node', 'ballot', 'slots'] },
    'multi-paxos.campaign': { weight: 86, slots: ['node', 'ballot', 'was', 'slot', 'majority', 'servers'] },
    'multi-paxos.promise': { weight: 60, slots: [...answered, 'slots'] },
    'multi-paxos.prepare-refused': { weight: 65, slots: answered },
    'multi-paxos.promised': { weight: 58, slots: ['node', 'from', 'ballot', 'promises', 'majority'] },
    'multi-paxos.leader': {
      weight: 95,
      leads: true,
      slots: ['node', 'ballot', 'promises', 'majority', 'slots', 'gaps'],
    },
    'multi-paxos.follow': { weight: 50, slots: ['node', 'leader', 'ballot'] },
    'multi-paxos.step-down': { weight: 90, slots: answered },
    'multi-paxos.old-leader': { weight: 81, slots: answered },
    'multi-paxos.propose': { weight: 70, slots: ['node', 'slot', 'ballot', 'command', 'majority', 'servers'] },
    'multi-paxos.propose-refused': { weight: 52, slots: ['node', 'leader'] },
    'multi-paxos.accept': { weight: 46, slots: ['node', 'from', 'slot', 'ballot'] },
    'multi-paxos.accepted': { weight: 40, slots: ['node', 'from', 'slot', 'accepts', 'majority'] },
    'multi-paxos.chosen': { weight: 79, slots: ['node', 'slot', 'ballot', 'accepts', 'majority', 'was'] },
    'multi-paxos.apply': { weight: 42, slots: ['node', 'slot', 'ballot', 'command'], forms: { 'no-op': [] } },
    'multi-paxos.fetch': { weight: 64, slots: ['node', 'leader', 'slot', 'chosen'] },
    'multi-paxos.teach': { weight: 48, slots: ['node', 'from', 'first', 'last'] },
    'multi-paxos.learn': { weight: 66, slots: ['node', 'from', 'first', 'last'] },
    'multi-paxos.read': { weight: 36, slots: ['node', 'slot', 'majority'], forms: { unconfirmed: [] } },
  },
};
