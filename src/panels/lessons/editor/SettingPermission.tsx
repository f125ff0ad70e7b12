import type { ReactNode } from 'react';
import type { Permission } from '../../../../workers/core/model/presentation/lesson.ts';
import { useText } from '../../../base/i18n/text.ts';
import { DurationField, NumberField, Select, type Option } from './fields.tsx';
import type { OfferedSetting } from './vocabulary.ts';

type Allowed = Extract<Permission, { kind: 'setting' }>;

type Props = {
  readonly permission: Allowed;
  /** The settings on offer, without those that other rows of the task already allow. */
  readonly settings: readonly OfferedSetting[];
  readonly change: (permission: Allowed) => void;
};

/** A setting that the learner may change: its component, its label, and its maximum. */
export function SettingPermission({ permission, settings, change }: Props): ReactNode {
  const text = useText();
  const { name, max } = permission;
  const chosen = settings.find(({ parameter }) => parameter.name === name);
  const componentOf = (setting: OfferedSetting | undefined): string =>
    setting?.component ?? text('lesson.editor.whole-run');
  const settingsOf = (component: string) => settings.filter((setting) => componentOf(setting) === component);
  // A limit belongs to one setting, so it is dropped when another setting is chosen.
  const choose = (other: string): void => change({ kind: 'setting', name: other });
  const limit = (now: number | undefined): void =>
    change({ kind: 'setting', name, ...(now !== undefined && { max: now }) });
  const { type = 'number', list = false } = chosen?.parameter ?? {};
  const LimitField = type === 'duration' && !list ? DurationField : NumberField;
  const hasLimit = list || ['integer', 'number', 'duration'].includes(type) || max !== undefined;
  return (
    <div className="editrow grow">
      <Select
        label={text('lesson.editor.component')}
        value={componentOf(chosen)}
        options={[...new Set(settings.map(componentOf))].map((component): Option => [component, component])}
        change={(component) => choose(settingsOf(component)[0]!.parameter.name)}
      />
      <Select
        label={text('lesson.editor.setting')}
        value={name}
        options={settingsOf(componentOf(chosen)).map(({ parameter, label }): Option => [parameter.name, label])}
        change={choose}
      />
      {hasLimit ? (
        <LimitField label={text(list ? 'lesson.editor.length' : 'lesson.editor.to')} value={max} change={limit} />
      ) : null}
    </div>
  );
}
