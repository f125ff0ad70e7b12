/** What the page shows of a replica: beside its node, and in the inspector. */
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { dataLabel } from '../../shared/layers/command-text.ts';
import { logPanel, stripOf, type ShownLog } from '../log.ts';
import { commandOf } from './common.ts';
import type { Entry, Message, State } from './state.ts';
import { viewstampedAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

function shown({ log, op, commit }: State): ShownLog<Entry> {
  return {
    log,
    last: op,
    committed: commit,
    termOf: ({ view }) => view,
    commandOf: (entry) => commandOf(entry, dataLabel),
  };
}

function project(state: State): ProcessView {
  const { role, view, op, commit } = state;
  const numbers = { view, op, commit };
  if (role === 'recovering') {
    return {
      glyph: 'replica',
      role,
      says: { key: 'viewstamped.says.recovering', args: { responses: state.responses.length } },
      numbers: { op, commit },
    };
  }
  return {
    glyph: 'replica',
    role: role === 'primary' ? 'view-primary' : role,
    strip: stripOf(shown(state)),
    voters: state.servers,
    numbers,
  };
}

export const viewstampedPresenter: Presenter<State, Message> = {
  ...viewstampedAppearance,
  project,
  ring: ({ role }) => (role === 'backup' || role === 'view-change' ? 'election' : null),
  panels: (state) => [
    fieldsPanel('state', 'viewstamped.panel.state', [
      { name: 'viewstamped.field.view', value: state.role === 'recovering' ? '?' : String(state.view) },
      { name: 'viewstamped.field.last', value: state.role === 'recovering' ? '?' : String(state.lastNormal) },
      { name: 'viewstamped.field.op', value: String(state.op) },
      { name: 'viewstamped.field.commit', value: String(state.commit) },
    ]),
    logPanel(shown(state), 'viewstamped.panel.log', 'V'),
  ],
};
