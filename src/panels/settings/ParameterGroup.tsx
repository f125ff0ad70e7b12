import { useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import type { ParameterSection } from './groups.ts';
import { nameOf } from './names.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

type Props = {
  readonly group: ParameterSection;
  /** The number of settings in the group that differ from the scenario's values. */
  readonly differing: number;
  readonly folded: boolean;
  readonly children: ReactNode;
};

/** A group of settings, either open or collapsed to their names. */
export function ParameterGroup({ group: { id, shown }, differing, folded, children }: Props): ReactNode {
  const text = useText();
  // Once opened, a group stays open, even when its last changed setting is reset.
  const [opened, setOpened] = useState(false);
  if (!folded) return <div className="params">{children}</div>;
  return (
    <details
      className="params"
      open={opened || differing > 0}
      onToggle={(event) => setOpened(event.currentTarget.open)}
    >
      <summary>
        <b>{text(runtimeKey(`setting.group.${id}`))}</b>
        {differing > 0 ? <em>{text('parameters.changed', { count: differing })}</em> : null}
        <small>{shown.map((each) => nameOf(each, text)).join(text('parameters.and'))}</small>
      </summary>
      {children}
    </details>
  );
}
