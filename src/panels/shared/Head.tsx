import type { ReactNode } from 'react';
import type { Act as ActOn } from '../../run/actions/actions.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon, type IconName } from '../../base/ui/icons.tsx';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';

type Props = {
  readonly session: Session;
  readonly picture: ReactNode;
  readonly title: string;
  readonly subtitle: string;
  /** What can be done to it. */
  readonly children?: ReactNode;
};

/** The top of the inspector: what is looked at, and what can be done to it. */
export function Head({ session, picture, title, subtitle, children }: Props): ReactNode {
  const text = useText();
  const letter = useRuns(session).find((run) => run.session === session)?.letter;
  return (
    <div className="sec">
      <div className="ihead">
        {letter ? <b className="letter">{letter}</b> : null}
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
  | { readonly act: () => void; readonly submits?: false }
  /** It sends the form that it stands in. */
  | { readonly act?: undefined; readonly submits: true }
);

/** Something that changes the run. */
export function Act({ icon, name, act, disabled = false, submits = false }: ActProps): ReactNode {
  return (
    <button type={submits ? 'submit' : 'button'} className="act-b" onClick={act} disabled={disabled}>
      <Icon name={icon} size={14} />
      {name}
    </button>
  );
}

/** Buttons for some of what can be done to a thing, in their order. */
export function Acts({
  session,
  acts,
  only,
}: {
  readonly session: Session;
  readonly acts: readonly ActOn[];
  readonly only: readonly string[];
}): ReactNode {
  const text = useText();
  if (session.store.getState().info.fixed) return null;
  return acts
    .filter(({ id }) => only.includes(id))
    .map(({ id, icon, action }) => (
      <Act key={id} icon={icon} name={text(`act.${id}`)} act={() => void session.act(action)} />
    ));
}
