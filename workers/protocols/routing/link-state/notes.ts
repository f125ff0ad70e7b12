import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
  'link-state.hello-sent': { weight: 2, slots: ['node', 'count', 'interval'] },
  'link-state.hello': { weight: 2, slots: ['node', 'neighbour'] },
  'link-state.hello-first': { weight: 20, slots: ['node', 'neighbour'] },
  'link-state.hello-missing': { weight: 50, slots: ['node', 'neighbour', 'silence', 'dead'] },
  'link-state.dead': { weight: 82, slots: ['node', 'neighbour', 'silence', 'dead'] },
  'link-state.hello-mismatch': {
    weight: 64,
    slots: ['node', 'neighbour', 'hello', 'dead', 'theirHello', 'theirDead'],
  },
  'link-state.shut-down': { weight: 84, slots: ['node'] },
  'link-state.one-way': { weight: 70, slots: ['node', 'neighbour'] },
  'link-state.copied': { weight: 1, slots: ['node', 'from', 'count', 'group'] },
  'link-state.not-for-us': { weight: 3, slots: ['node', 'from'] },
  'link-state.elected': {
    weight: 71,
    slots: ['node', 'network', 'candidates', 'priority', 'designated', 'backup'],
    forms: { interim: [] },
  },
  'link-state.elected-self': { weight: 86, slots: ['node', 'network', 'candidates', 'priority', 'backup'] },
  'link-state.elected-backup': { weight: 80, slots: ['node', 'network', 'candidates', 'priority', 'designated'] },
  'link-state.elected-nobody': { weight: 70, slots: ['node', 'network', 'candidates', 'priority'] },
  'link-state.network': { weight: 65, slots: ['node', 'network', 'sequence', 'links'] },
  'link-state.network-flush': { weight: 65, slots: ['node', 'network'] },
  'link-state.summary': { weight: 63, slots: ['node', 'network', 'sequence', 'cost'] },
  'link-state.summary-flush': { weight: 63, slots: ['node', 'network'] },
  'link-state.summary-route': { weight: 62, slots: ['node', 'to', 'changed', 'was', 'distance'] },
  'link-state.summary-lost': { weight: 64, slots: ['node', 'to', 'changed', 'was'] },
  'link-state.two-way': { weight: 26, slots: ['node', 'neighbour', 'entries'] },
  'link-state.database': { weight: 28, slots: ['node', 'from', 'entries', 'lacking'] },
  'link-state.database-again': { weight: 45, slots: ['node', 'neighbour', 'wait'] },
  'link-state.exchange-offered': { weight: 26, slots: ['node', 'neighbour', 'sequence'] },
  'link-state.exchange': { weight: 28, slots: ['node', 'neighbour', 'entries'], forms: { follows: [] } },
  'link-state.exchange-anew': { weight: 60, slots: ['node', 'neighbour'] },
  'link-state.described': { weight: 29, slots: ['node', 'neighbour', 'entries', 'lacking'] },
  'link-state.request': { weight: 39, slots: ['node', 'neighbour', 'count', 'lacking'] },
  'link-state.requested': { weight: 38, slots: ['node', 'neighbour', 'count'] },
  'link-state.full': { weight: 40, slots: ['node', 'neighbour', 'cost'] },
  'link-state.carrier-lost': { weight: 83, slots: ['node', 'neighbour'] },
  'link-state.carrier-back': { weight: 72, slots: ['node', 'neighbour'] },
  'link-state.cost-changed': { weight: 81, slots: ['node', 'neighbour', 'was', 'cost'] },
  'link-state.withdrawn': { weight: 85, slots: ['node', 'cost'], forms: { back: [] } },
  'link-state.originate': { weight: 58, slots: ['node', 'sequence', 'links', 'interfaces'] },
  'link-state.originate-lost': {
    weight: 84,
    slots: ['node', 'sequence', 'links', 'interfaces', 'was', 'neighbour', 'lost'],
  },
  'link-state.originate-gained': {
    weight: 66,
    slots: ['node', 'sequence', 'links', 'interfaces', 'was', 'neighbour', 'gained'],
  },
  'link-state.originate-designated': {
    weight: 57,
    slots: ['node', 'sequence', 'links', 'interfaces', 'was', 'network', 'designated'],
  },
  'link-state.originate-again': { weight: 54, slots: ['node', 'sequence', 'links', 'interfaces', 'was'] },
  'link-state.originate-wait': { weight: 47, slots: ['node', 'wait'] },
  'link-state.refresh': { weight: 12, slots: ['node', 'interval'] },
  'link-state.flush': { weight: 80, slots: ['node', 'sequence'] },
  'link-state.aged-out': { weight: 68, slots: ['node', 'origin'] },
  'link-state.corrupted': { weight: 87, slots: ['node', 'interval'] },
  'link-state.own-newer': { weight: 67, slots: ['node', 'from', 'sequence'] },
  'link-state.learn-first': {
    weight: 52,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'known'],
  },
  'link-state.learn-many': {
    weight: 53,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'known'],
  },
  'link-state.learn-lost': {
    weight: 74,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was', 'to', 'cost'],
  },
  'link-state.learn-gained': {
    weight: 64,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was', 'to', 'cost'],
  },
  'link-state.learn-cost': {
    weight: 73,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was', 'to', 'cost'],
  },
  'link-state.learn-network': {
    weight: 52,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'by'],
  },
  'link-state.learn-summary': {
    weight: 51,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'by', 'cost'],
  },
  'link-state.learn-designated': {
    weight: 51,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was', 'to', 'designated'],
  },
  'link-state.learn-refresh': {
    weight: 30,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was'],
  },
  'link-state.learn-checksum': {
    weight: 40,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count'],
  },
  'link-state.learn-old': {
    weight: 40,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was'],
  },
  'link-state.learn-flushed': {
    weight: 69,
    slots: ['node', 'from', 'origin', 'sequence', 'links', 'interfaces', 'count', 'was'],
  },
  'link-state.duplicate': { weight: 24, slots: ['node', 'from', 'origin', 'sequence', 'mine', 'count'] },
  'link-state.implied-ack': { weight: 25, slots: ['node', 'from', 'origin', 'sequence', 'mine', 'count'] },
  'link-state.damaged': { weight: 50, slots: ['node', 'from', 'origin', 'sequence', 'mine', 'count'] },
  'link-state.older': { weight: 48, slots: ['node', 'from', 'origin', 'sequence', 'mine', 'count'] },
  'link-state.early': { weight: 49, slots: ['node', 'from', 'origin', 'sequence', 'mine', 'count'] },
  'link-state.ack': { weight: 14, slots: ['node', 'neighbour', 'count', 'waiting'] },
  'link-state.ack-sent': { weight: 13, slots: ['node', 'neighbour', 'count'] },
  'link-state.resend': { weight: 55, slots: ['node', 'neighbour', 'waiting'], forms: { early: [] } },
  'link-state.spf-scheduled': { weight: 10, slots: ['node', 'delay', 'backoff'] },
  'link-state.spf-same': { weight: 35, slots: ['node', 'run', 'reached'] },
  'link-state.spf-first': {
    weight: 76,
    slots: ['node', 'run', 'changed', 'reached', 'to', 'via', 'distanceVia', 'cost', 'distance'],
  },
  'link-state.spf-gained': {
    weight: 77,
    slots: ['node', 'run', 'changed', 'reached', 'to', 'via', 'distanceVia', 'cost', 'distance'],
  },
  'link-state.spf-longer': {
    weight: 79,
    slots: ['node', 'run', 'changed', 'reached', 'to', 'via', 'distanceVia', 'cost', 'distance', 'was'],
  },
  'link-state.spf-shorter': {
    weight: 78,
    slots: ['node', 'run', 'changed', 'reached', 'to', 'via', 'distanceVia', 'cost', 'distance', 'was'],
  },
  'link-state.spf-rerouted': {
    weight: 75,
    slots: ['node', 'run', 'changed', 'reached', 'to', 'via', 'distanceVia', 'cost', 'distance', 'hops'],
  },
  'link-state.spf-lost': { weight: 79, slots: ['node', 'run', 'changed', 'reached', 'to', 'was'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
