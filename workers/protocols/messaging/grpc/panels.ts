import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Message, State } from './state.ts';
import { grpcAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

export const grpcPresenter: Presenter<State, Message> = {
  ...grpcAppearance,
  project({ role: side, phase, status, incoming: { got, handled }, outgoing: { made, sent, stopped } }) {
    const numbers = { sent, received: got, waiting: got - handled };
    if (phase === 'idle') return { glyph: 'disc', numbers };
    // The stage shows a node's status only below its role.
    const role = side === 'client' ? 'caller' : 'callee';
    if (stopped && phase === 'open') {
      return { glyph: 'disc', role, numbers, says: { key: 'grpc.says.stopped', args: { unsent: made - sent } } };
    }
    return {
      glyph: 'disc',
      role,
      numbers,
      says:
        status === null
          ? { key: 'grpc.says.open', args: { sent, handled } }
          : { key: 'grpc.says.over', args: { status } },
    };
  },
  panels({ phase, incoming: { got, handled, unread }, outgoing: { made, sent, window } }) {
    if (phase === 'idle') return [];
    return [
      fieldsPanel('stream', 'grpc.panel.stream', [
        { name: 'grpc.field.made', value: String(made) },
        { name: 'grpc.field.sent', value: String(sent) },
        { name: 'grpc.field.window', value: String(window) },
        { name: 'grpc.field.got', value: String(got) },
        { name: 'grpc.field.handled', value: String(handled) },
        { name: 'grpc.field.unread', value: String(unread) },
      ]),
    ];
  },
};
