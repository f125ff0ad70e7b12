import { type ReactNode } from 'react';
import { otherEnd, type LinkId } from '../../../workers/core/model/topology.ts';
import type { Panel } from '../../../workers/core/model/presentation/panel.ts';
import { actionsOnNode } from '../../run/actions/actions.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { offersControls } from '../../run/settings/offers.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame, NodeAt, Session } from '../../run/state/types.ts';
import { ClockSection } from './ClockSection.tsx';
import { ActionButtons, InspectorHeader } from '../shared/InspectorHeader.tsx';
import { linkStateKey } from './link-state.ts';
import { NodePicture } from './NodePicture.tsx';
import { Pages } from './Pages.tsx';
import { PanelView } from './PanelView.tsx';
import { roleLine } from './role.ts';
import { Section } from '../../base/ui/Section.tsx';

// Loaded lazily, since few protocols accept requests or have live settings.
const AskSections = lazyComponent(() => import('./AskSections.tsx'), 'AskSections');
const ControlSections = lazyComponent(() => import('../controls/ControlSection.tsx'), 'ControlSections');

const RoleSection = lazyComponent(() => import('./DrawingSections.tsx'), 'RoleSection');

type Props = { readonly session: Session; readonly frame: Frame; readonly node: NodeAt };

/** A node's kind, its actions, and its processes' panels. */
export function NodeInspector({ session, frame, node }: Props): ReactNode {
  const text = useText();
  const { spec, up } = node;
  const what = node.processes.map(({ process }) => protocolName(process)).join(', ');
  const plain =
    up && what === ''
      ? text('inspector.node.empty', { label: spec.label })
      : text(up ? 'inspector.node.up' : 'inspector.node.down', { label: spec.label, what });
  const subtitle =
    (node.paused ? text('inspector.node.paused') : null) ??
    roleLine(node, text, sessionNames(session)) ??
    (up || spec.name !== undefined ? plain : text('inspector.node.crashed'));
  // The application's protocols come before the transport.
  const rank = ({ process }: { readonly process: string }): number =>
    appearanceOf(process)?.seenThrough ? 0 : appearanceOf(process)?.streams ? 2 : 1;
  const panels = frame.panels
    .filter((panel) => panel.node === spec.id)
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(({ process, panels: own }) =>
      own.map((panel) => ({ id: `${process} ${panel.id}`, panel, ofConnection: rank({ process }) === 2 })),
    );
  const show = (some: typeof panels) =>
    some.map(({ id, panel }) => <PanelView key={id} session={session} panel={panel} />);
  return (
    <>
      <InspectorHeader
        session={session}
        picture={<NodePicture node={node} />}
        title={spec.name ?? spec.label}
        subtitle={subtitle}
      >
        <ActionButtons
          session={session}
          actions={actionsOnNode(node)}
          only={['crash', 'power-failure', 'restart-node', 'resume-node', 'remove-node']}
        />
      </InspectorHeader>
      {session.store.getState().info.scenario.runs ? <RoleSection session={session} only={spec.id} /> : null}
      <MeasuredPanels session={session} node={node} />
      {show(panels.filter(isDrawing))}
      {offersControls(session.store.getState().info.scenario) ? (
        <ControlSections session={session} node={spec.id} />
      ) : null}
      {show(panels.filter((each) => !isDrawing(each) && !each.ofConnection))}
      {up && node.processes.some(({ process }) => appearanceOf(process)?.asks) ? (
        <AskSections key={spec.id} session={session} frame={frame} node={node} />
      ) : null}
      {show(panels.filter(({ ofConnection }) => ofConnection))}
      <Links session={session} frame={frame} node={node} />
      <ClockSection session={session} node={node} />
    </>
  );
}

/** A node's panels that are computed from the whole run. */
function MeasuredPanels({ session, node }: Omit<Props, 'frame'>): ReactNode {
  const panels = useMeasures(session)?.panels ?? [];
  return panels
    .filter((each) => each.node === node.spec.id)
    .map(({ panel }) => <PanelView key={panel.id} session={session} panel={panel} />);
}

/** A graphical panel is its scenario's main subject, so it comes before the settings. */
function isDrawing({ panel: { kind } }: { readonly panel: Panel }): boolean {
  return kind === 'hash-ring' || kind === 'hash-table';
}

function Links({ session, frame, node }: Props): ReactNode {
  const text = useText();
  const links = frame.links.filter(({ spec }) => spec.ends.includes(node.spec.id));
  if (links.length === 0) return null;
  const names = sessionNames(session);
  // Costs are omitted if every hop costs 1, as on the stage.
  const priced =
    session.store.getState().info.scenario.processes.some(({ protocol }) => appearanceOf(protocol)?.costs) ||
    frame.links.some(({ state }) => state.directions.some(({ cost }) => cost !== 1));
  return (
    <Section title={text('inspector.links')} aside={text('inspector.links.count', { count: links.length })}>
      <table className="tbl">
        <thead>
          <tr>
            <th scope="col">{text('inspector.links.to')}</th>
            <th scope="col">{text('inspector.links.state')}</th>
            <th scope="col" className="n">
              {text(priced ? 'quantity.cost' : 'quantity.latency')}
            </th>
          </tr>
        </thead>
        <Pages rows={links} columns={3}>
          {(link) => {
            const { spec, state } = link;
            const side = spec.ends[0] === node.spec.id ? 0 : 1;
            const key = linkStateKey(link, frame);
            return (
              <tr key={spec.id}>
                <td>
                  <LinkButton session={session} link={spec.id}>
                    {names.long(otherEnd(spec, node.spec.id))}
                  </LinkButton>
                </td>
                <td className={key === 'link.up' ? undefined : 'handtext'}>{text(key)}</td>
                <td className="n">
                  {priced ? state.directions[side].cost : formatDuration(state.directions[side].latency)}
                </td>
              </tr>
            );
          }}
        </Pages>
      </table>
    </Section>
  );
}

type ButtonProps = { readonly session: Session; readonly link: LinkId; readonly children: ReactNode };

function LinkButton({ session, link, children }: ButtonProps): ReactNode {
  const light = (on: boolean): void => session.store.setState({ hover: on ? { kind: 'link', id: link } : null });
  return (
    <button
      type="button"
      className="inlineb"
      onClick={() => session.select({ kind: 'link', id: link })}
      onPointerEnter={() => light(true)}
      onPointerLeave={() => light(false)}
    >
      {children}
    </button>
  );
}
