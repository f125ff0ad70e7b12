import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { enclose, GRID, isNear } from '../../../../workers/analysis/diagram/boxes.ts';
import { drawRoute, type Route } from '../../../../workers/analysis/diagram/routes.ts';
import type { SystemLoad } from '../../../../workers/core/model/presentation/system.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { formatNumber } from '../../../base/i18n/format.ts';
import { translateOr, useText } from '../../../base/i18n/text.ts';
import { Icon } from '../../../base/ui/icons.tsx';
import type { Frame } from '../../../run/state/types.ts';
import { classes } from '../../scene/classes.ts';
import { arrowsOf, disconnected, partOfEnd, topicOfEnd } from './document.ts';
import type { Editing } from './editing.ts';
import { cutOrRestore, isCut, listLinks } from './faults.ts';
import { arrowKey, onKeys } from './gestures.tsx';
import { isOnPath } from './marks.ts';

/** The width of an arrow without calls, and what the busiest one adds (px). */
const WIDTH = { idle: 1.3, busiest: 3.2 };
/** The dots of the busiest arrow stand this far apart, and those of a rare call at most this far (px). */
const DOT_GAP = { min: 36, max: 240 };
/** Where more arrows fail, their counts would cover the cards. They show under the pointer. */
const COUNTS_MAX = 3;

type Props = {
  readonly editing: Editing;
  readonly form: ShortForm;
  readonly frame: Frame | null;
  readonly routes: readonly Route[];
  readonly system: SystemLoad | null | undefined;
};

function useArrows({ editing, form, frame, routes, system }: Props) {
  const flows = system?.flows ?? [];
  const hasRates = system?.hasRates === true;
  const { pointed, selected, selectedArrow, marks } = useStore(editing.store);
  const declared = arrowsOf(form.document, form.kinds).filter(({ kind }) => kind !== 'calls');
  const highest = Math.max(1, ...flows.map(({ rate }) => rate));
  const isCrowded = flows.filter(({ failed }) => failed > 0).length > COUNTS_MAX;
  return routes.map((route) => {
    const { from, to, kind } = route;
    const key = arrowKey(route);
    const links = listLinks(editing.session, form, frame, route);
    const flow = flows.find((each) => each.from === from && partOfEnd(each.to) === to);
    const states = {
      lit: (pointed ? [pointed] : selected).some((part) => part === from || part === to),
      selected: key === selectedArrow,
      failing: flow !== undefined && flow.failed > 0,
      crowded: isCrowded,
      severed: links.some(isCut),
      cramped: [route.start, route.end].some((card) => isNear(card, enclose([route.label]), 2 * GRID)),
      onpath: isOnPath(marks?.path ?? [], from, to),
    };
    const topics = declared.flatMap(
      (arrow) =>
        (arrow.kind === kind && isOnPath([from, to], arrow.part, partOfEnd(arrow.end)) && topicOfEnd(arrow.end)) || [],
    );
    const mark = marks?.ofCall(
      route,
      links.map(({ spec }) => spec.id),
    );
    const label = mark?.figure ? route.middle : route.label;
    const share = hasRates && !mark ? (flow?.rate ?? 0) / highest : 0;
    return { ...route, ...drawRoute(route), label, share, key, links, flow, hasRates, states, topics, mark };
  });
}

type ArrowProps = { readonly editing: Editing; readonly arrow: ReturnType<typeof useArrows>[number] };

/** The arrows between the cards, with the calls of the strip's period. Callers whose arrows cross differ in hue. */
export function Arrows(props: Props): ReactNode {
  const arrows = useArrows(props);
  const bundles = [...new Set(arrows.map(({ start }) => start))].map((card) =>
    arrows.filter(({ start }) => start === card),
  );
  const tangled = bundles.filter((bundle) => bundle.length > 1 && bundle.some(({ isCrossed }) => isCrossed));
  tangled.sort((a, b) => b.length - a.length);
  return bundles.map((bundle) => (
    <div key={bundle[0]!.start.id} className="arrows" data-hue={bundle[0]!.mark ? undefined : tangled.indexOf(bundle)}>
      {/* A gap in the arrows below tells a crossing from a fork. */}
      <svg aria-hidden="true">
        <path className="casing" d={bundle.map(({ line }) => line).join('')} />
      </svg>
      {bundle.map((arrow) => (
        <Arrow key={arrow.key} editing={props.editing} arrow={arrow} />
      ))}
    </div>
  ));
}

function Arrow({ editing, arrow }: ArrowProps): ReactNode {
  const text = useText();
  const { key, from, to, kind, line, head, label, links, states, mark, share } = arrow;
  const width = WIDTH.idle + WIDTH.busiest * share;
  const gap = Math.min(DOT_GAP.max, DOT_GAP.min * Math.round(1 / share));
  const dots = { strokeDasharray: `0 ${gap}`, '--gap': gap };
  const select = (): void => editing.select([], key);
  const toggle = (): void => void cutOrRestore(editing.session, arrow, links);
  const remove = (): void => editing.change((before) => disconnected(before, arrow));
  const name = text('system.arrow', { from, to, kind: translateOr(`system.arrow.${kind}`, kind) });
  return (
    <div className={classes(`arrow ${kind}`, states)} data-from={from} data-to={to} data-severity={mark?.severity}>
      <svg>
        <path
          className="stroke"
          d={line}
          style={{ strokeWidth: `calc(max(var(--width), ${width}px) * var(--text-scale))` }}
        />
        {share > 0 && !states.severed ? <path className="flow" d={line} style={dots} /> : null}
        <path className="tip" d={head} />
        <path
          className="target"
          d={line}
          // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no button
          role="button"
          tabIndex={0}
          aria-label={name}
          aria-pressed={states.selected}
          data-arrow={key}
          onClick={select}
          onKeyDown={onKeys({
            Enter: select,
            ' ': select,
            Delete: remove,
            Backspace: remove,
            [states.severed ? 'h' : 'x']: toggle,
          })}
        />
      </svg>
      <div className="arrowlabel" style={{ left: label.x, top: label.y }}>
        {mark?.figure ? <span className="causelabel">{mark.figure}</span> : <ArrowFigures arrow={arrow} />}
        {states.selected && links.length > 0 ? (
          <button type="button" className="faultbutton" onClick={toggle}>
            <Icon name={states.severed ? 'heal' : 'scissors'} />
            {text(states.severed ? 'act.restore' : 'act.cut')}
          </button>
        ) : null}
      </div>
    </div>
  );
}

function ArrowFigures({ arrow: { flow, hasRates, topics, states, links } }: Pick<ArrowProps, 'arrow'>): ReactNode {
  const text = useText();
  const { rate = 0, failed = 0, retries = 0 } = flow ?? {};
  const isAllCut = states.severed && links.every(isCut);
  return (
    <>
      {states.severed ? <Icon name="scissors" /> : null}
      {failed > 0 ? <span>{text('system.failing', { count: failed })}</span> : null}
      {flow && hasRates && failed === 0 && !isAllCut ? <span className="detail">{formatNumber(rate, 3)}/s</span> : null}
      {retries > 0 ? <span className="retries">{text('system.retries', { count: retries })}</span> : null}
      {topics.length > 0 ? <span className="detail">{topics.join('\n')}</span> : null}
    </>
  );
}
