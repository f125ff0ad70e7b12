import type { ProtocolView } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Message, ServerState, State } from './state.ts';
import { httpAppearance } from './view.ts';

/** The pending responses, and the remainder of both flow-control windows. */
function serverPanels({ answers, window }: ServerState): readonly Panel[] {
  const rows = answers.map(({ request: { path }, written, of, window: left }) => ({
    cells: [
      { value: path, style: 'code' } as const,
      { value: written },
      { value: of },
      ...(window === null ? [] : [{ value: left }]),
    ],
  }));
  const windows = window === null ? [] : [{ title: 'http.column.window', align: 'end' } as const];
  return [
    {
      kind: 'table',
      id: 'answers',
      title: { key: 'http.panel.answers' },
      ...(window !== null && { aside: { key: 'http.panel.window', args: { window } } }),
      columns: [
        { title: 'http.column.path' },
        { title: 'http.column.written', align: 'end' },
        { title: 'http.column.of', align: 'end' },
        ...windows,
      ],
      rows,
    },
  ];
}

export const httpView: ProtocolView<State, Message> = {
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
    if (state.role === 'server') return serverPanels(state);
    return [
      {
        kind: 'table',
        id: 'files',
        title: { key: 'http.panel.files' },
        columns: [
          { title: 'http.column.path' },
          { title: 'http.column.connection', align: 'end' },
          { title: 'http.column.read', align: 'end' },
          { title: 'http.column.of', align: 'end' },
        ],
        rows: state.files.map(({ path, connection, read, of }) => ({
          cells: [
            { value: path, style: 'code' },
            { value: connection + 1 },
            { value: read },
            { value: of === 0 ? null : of },
          ],
        })),
      },
    ];
  },
};
