import type { ComponentProps, ReactNode } from 'react';
import type { KindOfPart, ShortForm } from '../../../../workers/service/contract.ts';
import type { PartLoad } from '../../../../workers/core/model/presentation/system.ts';
import type { WorkReport } from '../../../../workers/core/model/headline.ts';
import { defaultsOf } from '../../../../workers/core/model/setting.ts';
import { isObject, type JsonObject } from '../../../../workers/core/util/json.ts';
import { hasText, useText, type Translate } from '../../../base/i18n/text.ts';
import { classes } from '../../scene/classes.ts';
import { kindOf, partsOf } from './document.ts';
import { ENDPOINTS_SHOWN, type Card } from './layout.ts';
import { kindName } from './names.ts';
import { DRAGGED_PART } from './Palette.tsx';
import { PartIcon } from './PartIcon.tsx';
import { EndpointFigures } from './EndpointFigures.tsx';
import { listEndpoints } from './steps.ts';
import { summariseValue } from './values.ts';
import { Icon } from '../../../base/ui/icons.tsx';

type Props = Omit<ComponentProps<'button'>, 'form'> & {
  readonly card: Card;
  readonly form: ShortForm;
  readonly load: PartLoad | undefined;
  readonly groups: WorkReport['groups'];
  readonly isBottleneck: boolean;
  /** The nodes that are down. */
  readonly down: readonly string[];
};

function summarise({ name, settings }: KindOfPart, given: JsonObject, text: Translate): string | null {
  const present = { ...defaultsOf(settings, given), ...given };
  const values = Object.entries(settings).map(([key, shape]) => [
    key,
    present[key] === 'unlimited' ? '∞' : summariseValue(shape, key, present[key]),
  ]);
  const variant = listEndpoints(given).size > 0 ? '.steps' : given['users'] ? '.users' : given['trace'] ? '.log' : '';
  const key = `system.summary.${name}${variant}`;
  return hasText(key) ? text(key, Object.fromEntries(values)) : null;
}

/** The maximum number of instances of a service that has spare nodes, for its autoscaler or for a rolling update. */
function findMost({ count = 1 }: JsonObject, kind: KindOfPart | undefined, nodes: number): number | null {
  if (isObject(count)) return Number(count['max']);
  return kind?.settings['maxSurge'] && nodes > Number(count) ? nodes : null;
}

/** A part on the sheet: its name, its main settings, and how busy it is. */
export function PartCard({ card, form, load, groups, isBottleneck, down, ...button }: Props): ReactNode {
  const text = useText();
  const { part: name, region, x, y, width, height } = card;
  const given = partsOf(form.document).get(name) ?? {};
  const kind = kindOf(form.document, name, form.kinds);
  const endpoints = [...listEndpoints(given).keys()];
  const here = form.instances.filter(
    (instance) => instance.part === name && instance.region === region && instance.id !== `${name}-control`,
  );
  const most = findMost(given, kind, here.length);
  const count = most
    ? text('system.scaled', { count: load?.instances ?? 0, most: summariseValue({ type: 'integer' }, 'max', most) })
    : here.length > 1 && `×${here.length}`;
  const crashed = here.filter(({ id }) => down.includes(id)).length;
  const percent = Math.round(100 * (load?.utilisation ?? 0));
  return (
    <button
      type="button"
      draggable
      data-part={name}
      data-instances={JSON.stringify(here.map(({ id }) => id))}
      className={classes('partcard', { several: here.length > 1, bottleneck: isBottleneck })}
      style={{ left: x, top: y, width, height }}
      onDragStart={(event) => event.dataTransfer.setData(DRAGGED_PART, JSON.stringify([name, region]))}
      {...button}
    >
      <span className="head">
        {isBottleneck ? <Icon name="warning" /> : <PartIcon icon={kind?.icon ?? ''} />}
        <b>{name}</b>
        {count ? ` ${count}` : null}
      </span>
      <span className="unseen">
        , {kindName(kind?.name ?? '')}, {isBottleneck ? `${text('system.bottleneck')}, ` : null}
      </span>
      {crashed > 0 ? (
        <span className="handtext">{text('system.down', { count: crashed })}</span>
      ) : (
        <span>{kind ? summarise(kind, given, text) : null}</span>
      )}
      {endpoints
        .filter(Boolean)
        .slice(0, ENDPOINTS_SHOWN)
        .map((endpoint) => (
          <span key={endpoint} className="endpoint">
            <EndpointFigures name={endpoint} group={groups.find((group) => group.name === `${name}/${endpoint}`)} />
          </span>
        ))}
      {load && (load.instances > 0 || load.waiting > 0) ? (
        <span className="load">
          <span>{text('system.busy', { percent })}</span> <span>{text('system.waiting', { count: load.waiting })}</span>
          <i style={{ backgroundSize: `${percent}% 100%` }} />
        </span>
      ) : null}
    </button>
  );
}
