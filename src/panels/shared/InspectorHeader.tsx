import type { ReactNode } from 'react';
import type { OfferedAction } from '../../run/actions/actions.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon, type IconName } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';

type Props = {
  readonly session: Session;
  readonly picture: ReactNode;
  readonly title: string;
  readonly subtitle: string;
  /** Buttons for actions. */
  readonly children?: ReactNode;
};

/** The top of the inspector: the selected thing, and its actions. */
export function InspectorHeader({ session, picture, title, subtitle, children }: Props): ReactNode {
  const text = useText();
  return (
    <div className="sec">
      <div className="ihead">
        {picture}
        <div className="iname">
          <h2>{title}</h2>
          <p>{subtitle}</p>
        </div>
        <IconButton icon="close" name={text('kit.close')} shortcut="Esc" onClick={() => session.select(null)} />
      </div>
      {children ? <div className="acts">{children}</div> : null}
    </div>
  );
}

type ActProps = { readonly icon: IconName; readonly name: string; readonly disabled?: boolean } & (
  | { readonly onClick: () => void; readonly submits?: false }
  /** The button submits its form. */
  | { readonly onClick?: undefined; readonly submits: true }
);

/** A button that changes the run. */
export function ActionButton({ icon, name, onClick, disabled = false, submits = false }: ActProps): ReactNode {
  return (
    <button type={submits ? 'submit' : 'button'} className="act-b" onClick={onClick} disabled={disabled}>
      <Icon name={icon} size={14} />
      {name}
    </button>
  );
}

export type ActionButtonsProps = {
  readonly session: Session;
  readonly actions: readonly OfferedAction[];
  readonly only: readonly string[];
};

/** Buttons for those of the offered actions whose ids are in `only`. */
export function ActionButtons({ session, actions, only }: ActionButtonsProps): ReactNode {
  const text = useText();
  if (session.store.getState().info.fixed) return null;
  return actions
    .filter(({ id }) => only.includes(id))
    .map(({ id, icon, intervention }) => (
      <ActionButton key={id} icon={icon} name={text(`act.${id}`)} onClick={() => void session.act(intervention)} />
    ));
}
