import { isObject } from '../../../core/util/json.ts';
import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';
import { valueText } from '../../shared/layers/command-text.ts';

/** The number of log entries that a message carries. */
function carried(message: Message): number {
  if (message.kind === 'DoViewChange' || message.kind === 'StartView' || message.kind === 'RecoveryResponse') {
    return message.log?.length ?? 0;
  }
  return message.kind === 'NewState' ? message.entries.length : message.kind === 'Prepare' ? 1 : 0;
}

/**
 * How the page draws Viewstamped Replication: normal operation is violet, a view change orange, and recovery and state
 * transfer teal.
 */
export const viewstampedAppearance: ProtocolAppearance<Message> = {
  nodes: { replica: { name: 'viewstamped.node.replica', outline: 'disc' } },
  members: () => ({ kinds: { replica: 'restart' }, cluster: 'replica' }),
  glyphs: {
    Prepare: { shape: 'diamond', hue: 'violet', line: 'solid' },
    PrepareOk: { shape: 'diamond', hue: 'violet', hollow: true },
    Commit: { shape: 'dot', hue: 'blue', line: 'dotted' },
    StartViewChange: { shape: 'triangle', hue: 'orange', line: 'dashed' },
    DoViewChange: { shape: 'hexagon', hue: 'orange' },
    StartView: { shape: 'hexagon', hue: 'blue' },
    Recovery: { shape: 'circle', hue: 'teal', line: 'dashed' },
    RecoveryResponse: { shape: 'circle', hue: 'teal', hollow: true },
    GetState: { shape: 'square', hue: 'teal' },
    NewState: { shape: 'square', hue: 'teal', hollow: true },
  },
  marks(message) {
    const entries = carried(message);
    return entries > 0 ? { entries } : {};
  },
  termOf: ({ numbers }) => numbers['view'],
  termName: 'viewstamped.term',
  compares: {
    view: ({ numbers }) => numbers['view'],
    op: ({ numbers }) => numbers['op'],
    commit: ({ numbers }) => numbers['commit'],
  },
  roles: {
    'view-primary': { look: 'solid', hue: 'blue', leads: true },
    backup: { look: 'open', hue: 'slate' },
    'view-change': { look: 'dashed', hue: 'orange' },
    recovering: { look: 'dashed', hue: 'teal' },
  },
  asks: [
    {
      id: 'order',
      fields: [{ name: 'command', kind: 'text' }],
      offered: ({ role }) => role === 'view-primary',
      request: (values): Request => ({ kind: 'propose', data: values['command'] ?? '' }),
    },
    {
      id: 'change-view',
      fields: [],
      offered: ({ role }) => role === 'backup' || role === 'view-change',
      request: (): Request => ({ kind: 'campaign' }),
    },
  ],
  requestText: (request) => (isObject(request) && 'data' in request ? valueText(request['data']) : ''),
  notes,
};
