/** Nodes and links as the diagrams draw them. A click crashes or cuts them, and a second one repairs them. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isWaiting, positionAt } from '../../../workers/core/model/packet.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { capital } from '../../base/i18n/format.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { appearanceOf, glyphOf } from '../../base/protocols/appearance.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { LinkAt, Selection } from '../../run/state/types.ts';
import type { Point } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { useNow, type Now } from './now.ts';
import { Cross, Label } from './Sheet.tsx';

export function linkBetween({ frame }: Now, a: NodeId, b: NodeId): LinkAt | undefined {
  return frame.links.find(({ spec: { ends } }) => ends.includes(a) && ends.includes(b));
}

type ActionProps = {
  readonly target: Pick<Selection, 'kind' | 'id'>;
  readonly name: string;
  readonly action: Intervention & { readonly kind: 'crash' | 'restart' | 'cut' | 'restore' };
  readonly className: string;
  readonly children: ReactNode;
};

/** A task allows only some actions, and offers them for what is selected. So there a click selects. */
function Action({ target, name, action, className, children }: ActionProps): ReactNode {
  const [text, { session, awaited }] = [useText(), useNow()];
  const selects = awaited === 'solution';
  const isSelected = useStore(
    session.store,
    ({ selection }) => selection?.kind === target.kind && selection.id === target.id,
  );
  const act = (): void => (selects ? session.store.setState({ selection: target }) : void session.act(action));
  return (
    <g
      className={className}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no button element
      role="button"
      aria-pressed={selects ? isSelected : undefined}
      tabIndex={0}
      onClick={act}
      onKeyDown={(event) => event.key === 'Enter' && act()}
    >
      <title>{selects ? name : text(`diagrams.${action.kind}`, { name })}</title>
      {children}
    </g>
  );
}

export const isUp = ({ frame }: Now, node: NodeId): boolean =>
  frame.nodes.some(({ spec, up }) => up && spec.id === node);

type HostProps = {
  readonly node: NodeId;
  /** Where it is crossed out while it is down. */
  readonly corner: Point;
  readonly className?: string;
  readonly children: ReactNode;
};

/** Any shape that stands for a node. */
export function Host({ node, corner, className = '', children }: HostProps): ReactNode {
  const now = useNow();
  const isDown = !isUp(now, node);
  return (
    <Action
      target={{ kind: 'node', id: node }}
      name={sessionNames(now.session).node(node)}
      action={{ kind: isDown ? 'restart' : 'crash', node }}
      className={classes('host', className, { 'is-down': isDown })}
    >
      {children}
      {isDown ? (
        <g className="crossed" transform={`translate(${corner.x} ${corner.y})`}>
          <circle r={15} />
          <path d="M-6-6 6 6M6-6-6 6" />
        </g>
      ) : null}
    </Action>
  );
}

/** "Router R1", or the label alone for a node without a role. A Chinese word is no number of a role, and stands alone too. */
export function nameOf({ session }: Now, text: Translate, node: NodeId, role?: string): string {
  const label = sessionNames(session).node(node);
  return role && /\w/.test(label) ? `${capital(text(runtimeKey(role)))} ${label}` : label;
}

type NodeProps = Point & {
  readonly node: NodeId;
  readonly role?: string | undefined;
  /** A second line. */
  readonly note?: string;
  readonly width: number;
  readonly height?: number;
  readonly isRound?: boolean;
  readonly className?: string;
};

/** A node as a box or a disc. A narrow one has no room for its role. */
export function NodeShape(props: NodeProps): ReactNode {
  const { node, role, note = '', x, y, width, height = 54, isRound = false, className = '' } = props;
  const name = nameOf(useNow(), useText(), node, width < 110 ? undefined : role);
  const inset = isRound ? height / 7 : 4;
  return (
    <Host node={node} corner={{ x: x + width / 2 - inset, y: y - height / 2 + inset }} className={className}>
      <rect
        className="card"
        x={x - width / 2}
        y={y - height / 2}
        width={width}
        height={height}
        rx={isRound ? height / 2 : 12}
      />
      <Label
        className="term"
        x={x}
        y={note ? y - height / 5 : y}
        size={height > 60 ? 28 : 24}
        room={width - 14}
        text={name}
      />
      {note ? (
        <Label
          className="hued"
          x={x}
          y={y + height / 4}
          size={Math.min(22, height / 3)}
          room={width - 10}
          text={note}
        />
      ) : null}
    </Host>
  );
}

/** A link from the node `from` on. `bend` is the control point of a curve. */
export type Course = { readonly from: NodeId; readonly start: Point; readonly end: Point; readonly bend?: Point };

function pointOn({ start, end, bend }: Course, part: number): Point {
  const between = (a: Point, b: Point): Point => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });
  return bend ? between(between(start, bend), between(bend, end)) : between(start, end);
}

type WireProps = { readonly link: LinkAt; readonly course: Course; readonly look?: string };

export function Wire({ link: { spec, state }, course, look = '' }: WireProps): ReactNode {
  const { session } = useNow();
  const isCut = state.cut.some((position) => position !== null);
  const { start, end, bend = start } = course;
  const path = `M${start.x} ${start.y}Q${bend.x} ${bend.y} ${end.x} ${end.y}`;
  return (
    <Action
      target={{ kind: 'link', id: spec.id }}
      name={sessionNames(session).link(spec.id)}
      action={{ kind: isCut ? 'restore' : 'cut', link: spec.id }}
      className={classes(`line ${look}`, { 'is-cut': isCut })}
    >
      <path className="target" d={path} />
      <path d={path} />
      {isCut || look === 'is-lost' ? <Cross {...pointOn(course, 0.5)} /> : null}
    </Action>
  );
}

const PACKETS_MAX = 12;

type PacketsProps = Omit<WireProps, 'look'> & { readonly side?: number; readonly isSpare?: (to: NodeId) => boolean };

/** The packets on a link, with their numbers. An answer is hollow. */
export function Packets({ link, course, side = 34, isSpare }: PacketsProps): ReactNode {
  const { frame, time } = useNow();
  const flying = frame.flights.filter(({ flight }) => flight.link === link.spec.id && !isWaiting(flight, time));
  return flying.slice(0, PACKETS_MAX).map(({ packet, flight, message, process }) => {
    const { head, tail } = positionAt(flight, time);
    const { x, y } = pointOn(course, flight.from === course.from ? (head + tail) / 2 : 1 - (head + tail) / 2);
    const isAnswer = glyphOf(message, process).hollow === true;
    const detail = appearanceOf(process)?.detail?.(message) ?? '';
    const number = /^\d+$/.test(detail) ? detail : '';
    const own = number ? side : side / 2;
    const hue = !isAnswer && isSpare?.(flight.to) ? 'k-orange' : 'k-blue';
    return (
      <g key={packet} className={`tile ${hue} ${isAnswer ? 'is-hollow' : 'is-solid'}`}>
        <rect x={x - own / 2} y={y - own / 2} width={own} height={own} rx={own / 5} />
        <Label x={x} y={y} size={20} room={own - 4} text={number} />
      </g>
    );
  });
}
