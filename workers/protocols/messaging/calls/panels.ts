import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { Message, State } from './state.ts';
import { callsAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';
import { tablePanel, numberColumn } from '../../shared/tables.ts';

export const callsPresenter: Presenter<State, Message> = {
  ...callsAppearance,
  project(state) {
    if (state.role === 'client') {
      return {
        glyph: 'disc',
        numbers: { pending: state.pending.length },
        says: { key: 'calls.says.client', args: { ok: state.ended.OK, made: state.made } },
      };
    }
    const [task] = state.tasks;
    const role = task?.vain ? 'wasting' : task?.stage === 'works' ? 'handling' : null;
    return {
      glyph: 'disc',
      numbers: { tasks: state.tasks.length },
      ...(role ? { role } : { says: { key: task ? 'calls.says.waits' : 'calls.says.idle' } }),
    };
  },
  panels(state) {
    if (state.role === 'client') {
      const { OK, CANCELLED, DEADLINE_EXCEEDED, UNAVAILABLE } = state.ended;
      return [
        fieldsPanel('calls', 'calls.panel.calls', [
          { name: 'calls.field.ok', value: String(OK) },
          { name: 'calls.field.cancelled', value: String(CANCELLED) },
          { name: 'calls.field.exceeded', value: String(DEADLINE_EXCEEDED) },
          { name: 'calls.field.unavailable', value: String(UNAVAILABLE) },
        ]),
      ];
    }
    return [
      tablePanel('tasks', 'calls.panel.tasks', state.tasks, [
        numberColumn('calls.column.call', ({ call }) => call),
        numberColumn('calls.column.timeout', ({ timeout }) => (timeout === null ? null : millisecondsOf(timeout))),
      ]),
      fieldsPanel('calls', 'calls.panel.calls', [
        { name: 'calls.field.done', value: String(state.done) },
        { name: 'calls.field.vain', value: String(state.inVain) },
      ]),
    ];
  },
};
