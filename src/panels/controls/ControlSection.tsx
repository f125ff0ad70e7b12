import { memo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Control } from '../../../workers/core/model/presentation/control.ts';
import type { Json, JsonObject } from '../../../workers/core/util/json.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { controlsOf } from '../../run/settings/catalogue.ts';
import { ActionButton } from '../shared/InspectorHeader.tsx';
import { NodeValueFields, FIELDS_MAX, NodeValueField, LiveSettingField } from './fields.tsx';
import { offeredChangesAt } from '../../run/settings/offered-changes.ts';
import { ChoiceButton } from './PolicyButton.tsx';
import {
  controlApplies,
  controlsAt,
  configureIntervention,
  nodeHoldingSetting,
  nodesUnderKey,
  OPEN_MAX,
  parameterOfControl,
  spelledOut,
  withMember,
} from '../../run/settings/settings.ts';
import { useSettings, type Settings } from './useSettings.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { Switch } from '../../base/ui/Switch.tsx';
import './controls.css';
import { Section } from '../../base/ui/Section.tsx';

type Props = { readonly session: Session; readonly node: NodeId };

/**
 * A node's live settings; nothing if its protocols have none. Memoised, since the frame changes many times a second.
 */
export const ControlSections = memo(DrawnSections);

function DrawnSections({ session, node }: Props): ReactNode {
  const text = useText();
  const { scenario } = useStore(session.store, ({ info }) => info);
  const settingsOn = useSettings(session);
  const offers = offeredChangesAt(scenario, node, text).map(({ id, name, action }) => (
    <ActionButton key={id} icon="right" name={name} onClick={() => void session.act(action)} />
  ));
  const sections = scenario.processes.map(({ protocol, nodes }) => {
    if (nodes !== 'all' && !nodes.includes(node)) return null;
    const own = settingsOn(protocol, node);
    const controls = controlsAt(controlsOf(scenario, protocol), own, node).filter(
      (control) =>
        !control.here && controlApplies(control, settingsOn(protocol, nodeHoldingSetting(control, own, node))),
    );
    return controls.length === 0 ? null : (
      <ControlSection
        key={protocol}
        session={session}
        node={node}
        protocol={protocol}
        controls={controls}
        settingsOn={settingsOn}
      />
    );
  });
  return (
    <>
      {offers.length === 0 ? null : <div className="sec">{offers}</div>}
      {sections}
    </>
  );
}

type SectionProps = Props & {
  readonly protocol: string;
  readonly controls: readonly Control[];
  readonly settingsOn: Settings;
};

function ControlSection({ controls, ...rest }: SectionProps): ReactNode {
  const text = useText();
  const rows = (some: readonly Control[]): ReactNode => (
    <table className="tbl fields controls">
      <tbody>
        {some.map((control) => (
          <ControlRow key={control.setting} control={control} {...rest} />
        ))}
      </tbody>
    </table>
  );
  const others = controls.slice(OPEN_MAX);
  return (
    <Section title={text('parameters.title')}>
      {rows(controls.slice(0, OPEN_MAX))}
      {others.length === 0 ? null : (
        <details>
          <summary className="muted">{text('setting.others', { count: others.length })}</summary>
          {rows(others)}
        </details>
      )}
    </Section>
  );
}

type RowProps = Omit<SectionProps, 'controls'> & { readonly control: Control };

function ControlRow({ session, node, protocol, control, settingsOn }: RowProps): ReactNode {
  const text = useText();
  const { scenario } = session.store.getState().info;
  const { setting, at, each, members, groups, step } = control;
  const settings = spelledOut(
    control,
    settingsOn(protocol, nodeHoldingSetting(control, settingsOn(protocol, node), node)),
  );
  const name = text(
    runtimeKey(members || (each !== undefined && at === each) ? `setting.${setting}.one` : `setting.${setting}`),
  );
  const change = (value: Json): void =>
    void session.act(configureIntervention(control, settings, protocol, node, value));
  const drawField = (): ReactNode => {
    if (members) {
      const isMember = nodesUnderKey(settings, setting).includes(node);
      return (
        <Switch
          aria-label={name}
          isOn={isMember}
          change={(holds) => change(withMember(settings, setting, node, holds))}
        />
      );
    }
    if (groups) return <ChoiceButton control={control} settings={settings} aside={[]} choose={change} />;
    const parameter = parameterOfControl(scenario, protocol, control);
    if (!parameter) return null;
    const field = { parameter, setting, step, value: settings[setting] ?? parameter.default, name, change };
    if (each === undefined) return <LiveSettingField {...field} />;
    const nodes = nodesUnderKey(settings, each);
    if (at === each) return <NodeValueField {...field} nodes={nodes} node={node} />;
    if (isSpread(control, settings)) return <NodeValueFields {...field} nodes={nodes} />;
    return <LiveSettingField {...field} step={undefined} />;
  };
  return isSpread(control, settings) ? (
    <tr>
      <td colSpan={2}>{drawField()}</td>
    </tr>
  ) : (
    <tr>
      <th scope="row">{name}</th>
      <td>{drawField()}</td>
    </tr>
  );
}

/** Whether there is a field for each of several nodes. */
function isSpread({ at, each }: Control, settings: JsonObject): boolean {
  return each !== undefined && at !== each && nodesUnderKey(settings, each).length <= FIELDS_MAX;
}
