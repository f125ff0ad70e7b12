import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Message, ServerState, State } from './state.ts';
import { httpAppearance } from './appearance.ts';
import { tablePanel, numberColumn, codeColumn } from '../../shared/tables.ts';

/** The pending responses, and the remainder of both flow-control windows. */
function answersPanel({ answers, window }: ServerState): Panel {
  const heading = {
    title: { key: 'http.panel.answers' },
    ...(window !== null && { aside: { key: 'http.panel.window', args: { window } } }),
  };
  return tablePanel('answers', heading, answers, [
    codeColumn('http.column.path', ({ request }) => request.path),
    numberColumn('http.column.written', ({ written }) => written),
    numberColumn('http.column.of', ({ of }) => of),
    window !== null && numberColumn('http.column.window', (answer) => answer.window),
  ]);
}

export const httpPresenter: Presenter<State, Message> = {
  ...httpAppearance,
  project(state) {
    if (state.role === 'server') {
      const { length } = state.answers;
      const ready = state.answers.filter(({ made }) => made).length;
      return {
        glyph: 'disc',
        numbers: { answers: length },
        ...(length > 0 && { role: state.role, says: { key: 'http.says.answers', args: { ready, of: length } } }),
        ...(state.last !== null && { role: state.role, says: { key: 'http.says.leaves' } }),
      };
    }
    const done = state.files.filter(({ doneAt }) => doneAt !== null).length;
    const of = state.files.length + state.waiting.length + state.failed;
    return { glyph: 'disc', numbers: { done }, says: { key: 'http.says.files', args: { done, of } } };
  },
  panels(state) {
    if (state.role === 'server') return [answersPanel(state)];
    return [
      tablePanel('files', 'http.panel.files', state.files, [
        codeColumn('http.column.path', ({ path }) => path),
        numberColumn('http.column.connection', ({ connection }) => connection + 1),
        numberColumn('http.column.read', ({ read }) => read),
        numberColumn('http.column.of', ({ of }) => (of === 0 ? null : of)),
      ]),
    ];
  },
};
