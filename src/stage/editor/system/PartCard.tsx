import type { ComponentProps, ReactNode } from 'react';
import type { KindOfPart, ShortForm } from '../../../../workers/service/contract.ts';
import { useStore } from 'zustand';
import type { Box } from '../../../../workers/analysis/diagram/boxes.ts';
import { wrapName, type Card } from '../../../../workers/analysis/diagram/layout.ts';
import type { useMeasures } from '../../../run/state/measures.ts';
import type { Frame } from '../../../run/state/types.ts';
import { defaultsOf } from '../../../../workers/core/model/setting.ts';
import { isObject, type JsonObject } from '../../../../workers/core/util/json.ts';
import { currentLanguage, hasText, useText, type Translate } from '../../../base/i18n/text.ts';
import { identifyCondition } from '../../../../workers/core/model/condition.ts';
import { listFaults } from '../../gestures/commands.ts';
import { classes } from '../../scene/classes.ts';
import { Chips } from './Chips.tsx';
import { kindOf, partsOf } from './document.ts';
import type { Editing } from './editing.ts';
import { isMonitor, isReconfigured, listInstances, listNodes } from './faults.ts';
import { findWaiting } from './marks.ts';
import { kindName } from './names.ts';
import { partsBoard } from './parts-board.ts';
import { PartIcon } from './PartIcon.tsx';
import { EndpointFigures } from './EndpointFigures.tsx';
import { listEndpoints } from './steps.ts';
import { summariseValue } from './values.ts';
import { Icon } from '../../../base/ui/icons.tsx';

type Props = {
  readonly editing: Editing;
  readonly card: Card;
  readonly form: ShortForm;
  readonly frame: Frame | null;
  readonly measures: ReturnType<typeof useMeasures>;
};

const loadOf = ({ measures, card }: Props) => measures?.system?.parts.find(({ name }) => name === card.part);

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

/** Counts a card's instances without monitors: at the playhead, or as designed while weak spots are marked. */
function countInstances({ editing, form, frame, card }: Props, showsWeakSpots: boolean): number {
  const ids =
    showsWeakSpots || !frame
      ? listInstances(form, card)
      : listNodes(editing.session, form, frame, card).map(({ spec }) => spec.id);
  return ids.filter((id) => !isMonitor(form, id)).length;
}

const listConditions = ({ measures, card }: Props) =>
  measures?.conditions?.filter(({ part }) => part === card.part) ?? [];

function isLimit({ measures, card }: Props): boolean {
  const limit = measures?.system?.limit;
  return limit?.kind === 'part' && limit.name === card.part;
}

/** The weak spots have tints of their own. */
const hueOf = ({ editing, form, card }: Props): string | undefined =>
  editing.store.getState().marks ? undefined : kindOf(form.document, card.part, form.kinds)?.hue;

/** A part in the diagram: its name, kind and state, and as many details as the zoom has room for. */
export function PartCard(
  props: Props & { readonly isLit: boolean; readonly bounds: Box; readonly handlers: ComponentProps<'button'> },
): ReactNode {
  const { editing, card, form, frame, isLit, bounds, handlers } = props;
  const { part, x, y, width, height } = card;
  const { marks } = useStore(editing.store);
  const instances = listInstances(form, card);
  const nodes = listNodes(editing.session, form, frame, card);
  const { severity, figure, note } = marks?.ofPart(part, instances) ?? {};
  const { path = [], failed = [] } = marks ?? {};
  const crashed = nodes.filter(({ up, spec }) => !up && !isMonitor(form, spec.id)).length;
  // A name of two lines leaves no room for a figure.
  const isFull = wrapName(part).length > 1 && path.length + failed.length === 0;
  const length = countInstances(props, Boolean(marks));
  const conditions = marks ? [] : listConditions(props);
  const language = currentLanguage();
  const states = {
    hascondition: conditions.length > 0,
    several: length > 1 && !marks,
    bottleneck: !marks && isLimit(props),
    crashed: !marks && crashed > 0,
    lit: isLit,
    onpath: path.includes(part) || failed.includes(part),
  };
  const paused = nodes.filter((node) => node.paused).length;
  const state =
    crashed + paused > 0 ? <Stopped {...props} crashed={crashed} paused={paused} /> : <PartDetails {...props} />;
  const along = (x + width / 2 - bounds.x) / bounds.width;
  const style = { left: x, top: y, width, height, '--along': `${100 * along}%` };
  return (
    <div className="part" style={style}>
      <button
        type="button"
        data-part={part}
        data-severity={severity}
        data-hue={hueOf(props)}
        title={conditions.map(({ text }) => text[language]).join('\n') || undefined}
        className={classes('partcard', states)}
        {...handlers}
      >
        <span className="cardlines">
          <Heading {...props} length={length} isBottleneck={states.bottleneck} />
          {part === findWaiting(path, form) ? <PendingCalls {...props} callee={path.at(-1)!} /> : null}
          {figure && !isFull ? <strong>{figure}</strong> : state}
        </span>
      </button>
      <Chips {...props} />
      <small>
        {isFull && figure} {note}
      </small>
      <div className="conditions">
        {conditions.map((condition) => (
          <p key={identifyCondition(condition)}>{condition.label[language]}</p>
        ))}
      </div>
      <CrashButtons {...props} />
    </div>
  );
}

/** How many instances are down or paused. Shown in place of the load, which would mislead. */
function Stopped({ crashed, paused, ...props }: Props & Record<'crashed' | 'paused', number>): ReactNode {
  const text = useText();
  // A small card has room for one count only.
  const key = paused === 0 ? 'system.down' : crashed === 0 ? 'system.paused' : 'system.not-running';
  return (
    <>
      <span className="handtext">{text(key, { count: crashed + paused })} </span>
      <Waiting {...props} />
    </>
  );
}

/** Restart stands below the card, so that no button moves under the pointer after a crash. */
function CrashButtons({ editing, card }: Props): ReactNode {
  const text = useText();
  const isSelected = useStore(editing.store, ({ selected }) => selected.length === 1 && selected[0] === card.part);
  if (!isSelected) return null;
  const faults = listFaults(partsBoard(editing), [card.part]);
  return ['crash', 'restart'].map((kind) => (
    <div key={kind} className="faultbuttons" data-kind={kind}>
      {faults
        .filter(({ icon }) => icon === kind)
        .map(({ id, icon, name, onSelect }) => (
          <button key={id} type="button" className="faultbutton" onClick={onSelect}>
            <Icon name={icon} />
            {id === 'restart' ? text('system.restart-part') : name}
          </button>
        ))}
    </div>
  ));
}

function Heading(props: Props & { readonly length: number; readonly isBottleneck: boolean }): ReactNode {
  const text = useText();
  const { card, form, length, isBottleneck } = props;
  const kind = kindOf(form.document, card.part, form.kinds);
  const most = findMost(partsOf(form.document).get(card.part) ?? {}, kind, listInstances(form, card).length);
  const running = loadOf(props)?.instances ?? 0;
  const count = most
    ? text(running > 0 ? 'system.scaled' : 'system.at-most', {
        count: running,
        most: summariseValue({ type: 'integer' }, 'max', most),
      })
    : length > 1 && `×${length}`;
  const [first, second] = wrapName(card.part);
  return (
    <span className="head" title={kindName(kind?.name ?? '')}>
      {isBottleneck ? <Icon name="warning" /> : <PartIcon icon={kind?.icon ?? ''} />}
      <b aria-label={second && card.part}>
        {first}
        {second ? <br /> : null}
        {second}
      </b>
      {count ? <span> {count}</span> : null}
      <span className="unseen">
        , {kindName(kind?.name ?? '')}, {isBottleneck ? `${text('system.limit')}, ` : null}
      </span>
    </span>
  );
}

const DOTS_MAX = 30;

/** The calls to `callee` that have no answer yet. */
function PendingCalls({ card, measures, callee }: Props & { readonly callee: string }): ReactNode {
  const text = useText();
  const count = measures?.system?.flows.find(({ from, to }) => from === card.part && to === callee)?.pending;
  return count ? (
    <strong className="pendingcalls">
      <span>
        {Array.from({ length: Math.min(DOTS_MAX, count) }, (_, at) => (
          <i key={at} />
        ))}
      </span>
      {text('system.pending', { count, part: callee })}
    </strong>
  ) : null;
}

/** A part's queue, or a consumer's backlog, which grows also while the consumer is down. */
function Waiting(props: Props): ReactNode {
  const text = useText();
  const isConsumer = partsOf(props.form.document).get(props.card.part)?.['consumes'];
  const count = loadOf(props)?.waiting;
  return count ? <span>{text(isConsumer ? 'system.backlog' : 'system.waiting', { count })}</span> : null;
}

/** How busy a part is, its endpoints and its main settings. */
export function PartDetails(props: Props): ReactNode {
  const text = useText();
  const { editing, card, form, frame, measures } = props;
  const load = loadOf(props);
  const given = partsOf(form.document).get(card.part) ?? {};
  const kind = kindOf(form.document, card.part, form.kinds);
  const groupOf = (endpoint: string) => measures?.work?.groups.find(({ name }) => name === `${card.part}/${endpoint}`);
  const isFailing = (endpoint: string) => (groupOf(endpoint)?.recent.failed ?? 0) > 0;
  // A card has room only for its first endpoints.
  const endpoints = [...listEndpoints(given).keys()]
    .filter(Boolean)
    .sort((a, b) => Number(isFailing(b)) - Number(isFailing(a)));
  const designed = kind ? (summarise(kind, given, text) ?? kindName(kind.name)) : '';
  const isChanged = isReconfigured(editing.session, listInstances(form, card), frame);
  const summary = isChanged ? text('system.reconfigured') : designed;
  // A paused instance holds its workers, but they do no work.
  const isRunning = listNodes(editing.session, form, frame, card).some(
    ({ up, paused, spec }) => up && !paused && !isMonitor(form, spec.id),
  );
  const percent = load && isRunning && measures?.system?.hasRates ? Math.round(100 * load.utilisation) : null;
  return (
    <>
      {load && (load.instances > 0 || load.waiting > 0) ? (
        <span className="load" data-queued={load.waiting > load.workers}>
          <span>{percent === null ? '–' : text('system.busy', { percent })}</span> <Waiting {...props} />
          <i style={{ backgroundSize: `${percent ?? 0}% 100%` }} />
        </span>
      ) : null}
      {endpoints.map((endpoint) => (
        <span key={endpoint} className="endpoint">
          <EndpointFigures name={endpoint} group={groupOf(endpoint)} />
        </span>
      ))}
      <span className="clauses">
        {summary.split(/(?=, |，)/).map((clause) => (
          <span key={clause}>{clause}</span>
        ))}
      </span>
    </>
  );
}
