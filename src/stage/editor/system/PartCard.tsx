import type { ComponentProps, ReactNode } from 'react';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import type { PartLoad } from '../../../../workers/core/model/presentation/system.ts';
import { hasText, useText } from '../../../base/i18n/text.ts';
import { classes } from '../../scene/classes.ts';
import { kindOf, partsOf } from './document.ts';
import type { Card } from './layout.ts';
import { kindName } from './names.ts';
import { DRAGGED_PART } from './Palette.tsx';
import { PartIcon } from './PartIcon.tsx';
import { shownValue } from './values.ts';
import { Icon } from '../../../base/ui/icons.tsx';

type Props = Omit<ComponentProps<'button'>, 'form'> & {
  readonly card: Card;
  readonly form: ShortForm;
  readonly load: PartLoad | undefined;
  readonly isBottleneck: boolean;
  /** The nodes that are down. */
  readonly down: readonly string[];
};

/** A part on the sheet: its name, its main settings, and how busy it is. */
export function PartCard({ card, form, load, isBottleneck, down, ...button }: Props): ReactNode {
  const text = useText();
  const { part: name, region, x, y, width, height } = card;
  const given = partsOf(form.document).get(name) ?? {};
  const kind = kindOf(form.document, name, form.kinds);
  const values = Object.entries(kind?.settings ?? {}).map(([key, shape]) => [key, shownValue(shape, key, given[key])]);
  const summary = `system.summary.${kind?.name}`;
  const here = form.instances.filter((instance) => instance.part === name && instance.region === region);
  const crashed = here.filter(({ id }) => down.includes(id)).length;
  const percent = Math.round(100 * (load?.utilisation ?? 0));
  return (
    <button
      type="button"
      draggable
      className={classes('partcard', { several: here.length > 1, bottleneck: isBottleneck })}
      style={{ left: x, top: y, width, height }}
      onDragStart={(event) => event.dataTransfer.setData(DRAGGED_PART, JSON.stringify([name, region]))}
      {...button}
    >
      <span className="head">
        {isBottleneck ? <Icon name="warning" /> : <PartIcon kind={kind?.name ?? ''} />}
        <b>{name}</b>
        {here.length > 1 ? ` ×${here.length}` : null}
      </span>
      <span className="unseen">
        , {kindName(kind?.name ?? '')}, {isBottleneck ? `${text('system.bottleneck')}, ` : null}
      </span>
      {crashed > 0 ? (
        <span className="handtext">{text('system.down', { count: crashed })}</span>
      ) : (
        <span>{hasText(summary) ? text(summary, Object.fromEntries(values)) : null}</span>
      )}
      {load && (load.instances > 0 || load.waiting > 0) ? (
        <span className="load">
          <span>{text('system.busy', { percent })}</span> <span>{text('system.waiting', { count: load.waiting })}</span>
          <i style={{ backgroundSize: `${percent}% 100%` }} />
        </span>
      ) : null}
    </button>
  );
}
