/** What the page shows of a Multi-Paxos server: beside its node, and in the inspector. */
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { dataLabel } from '../../shared/layers/command-text.ts';
import { logPanel, stripOf, type ShownLog } from '../log.ts';
import type { Accepted, Message, State } from './state.ts';
import { multiPaxosAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

function shown({ log, lastSlot, chosen }: State): ShownLog<Accepted> {
  return {
    log,
    last: lastSlot,
    committed: chosen,
    termOf: ({ ballot }) => ballot,
    commandOf: ({ command }) => (command.kind === 'command' ? dataLabel(command.data) : 'no-op'),
  };
}

function project(state: State): ProcessView {
  const { ballot, role, lastSlot, chosen } = state;
  return {
    glyph: 'disc',
    role,
    strip: stripOf(shown(state)),
    voters: state.servers,
    numbers: { ballot, lastSlot, chosen },
  };
}

export const multiPaxosPresenter: Presenter<State, Message> = {
  ...multiPaxosAppearance,
  project,
  ring: ({ role }) => (role === 'leader' ? null : 'election'),
  panels: (state) => [
    fieldsPanel('state', 'multi-paxos.panel.state', [
      { name: 'multi-paxos.field.ballot', value: String(state.ballot) },
      {
        name: 'multi-paxos.field.leader',
        value: state.leader === null ? '–' : '',
        ...(state.leader !== null && { nodes: [{ node: state.leader }] }),
      },
      { name: 'multi-paxos.field.chosen', value: String(state.chosen) },
      { name: 'multi-paxos.field.last', value: String(state.lastSlot) },
    ]),
    logPanel(shown(state), 'multi-paxos.panel.log', 'B'),
  ],
};
