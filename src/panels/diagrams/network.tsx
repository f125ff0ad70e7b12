/** Nodes and links as the diagrams draw them. A click crashes or cuts them, and a second one repairs them. */
import type { ReactNode } from 'react';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isWaiting, positionAt } from '../../../workers/core/model/packet.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { capital } from '../../base/i18n/format.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { appearanceOf, glyphOf } from '../../base/protocols/appearance.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Frame, LinkAt, Session } from '../../run/state/types.ts';
import { useFrame, usePlayheadTime } from '../../run/state/useFrame.ts';
import { classes } from '../../stage/scene/classes.ts';
import { Cross, Label } from './Sheet.tsx';

export type Point = { readonly x: number; readonly y: number };

/** The run at the playhead, also between two events. */
export type Now = { readonly session: Session; readonly frame: Frame; readonly time: number };

export function useNow(session: Session): Now | null {
  const [frame, time] = [useFrame(session), usePlayheadTime(session)];
  return frame && { session, frame, time };
}

export function linkBetween({ frame }: Now, a: NodeId, b: NodeId): LinkAt | undefined {
  return frame.links.find(({ spec: { ends } }) => ends.includes(a) && ends.includes(b));
}

type ActionProps = {
  readonly now: Now;
  readonly action: Intervention;
  readonly name: string;
  readonly className: string;
  readonly children: ReactNode;
};

function Action({ now: { session }, action, name, className, children }: ActionProps): ReactNode {
  const act = (): void => void session.act(action);
  return (
    <g
      className={className}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no button element
      role="button"
      tabIndex={0}
      onClick={act}
      onKeyDown={(event) => event.key === 'Enter' && act()}
    >
      <title>{name}</title>
      {children}
    </g>
  );
}

/** "Router R1", or the label alone for a node without a role. */
export function nameOf({ session }: Now, text: Translate, node: NodeId, role?: string): string {
  const label = sessionNames(session).node(node);
  return role ? `${capital(text(runtimeKey(role)))} ${label}` : label;
}

type NodeProps = Point & {
  readonly now: Now;
  readonly node: NodeId;
  readonly role?: string | undefined;
  readonly width: number;
  readonly height?: number;
  readonly isLit?: boolean;
};

/** A box if it has a role, and else a disc. A narrow box has only the label. */
export function NodeShape({ now, node, role, x, y, width, height = 54, isLit = false }: NodeProps): ReactNode {
  const text = useText();
  const isUp = now.frame.nodes.find(({ spec }) => spec.id === node)?.up ?? false;
  const kind = isUp ? 'crash' : 'restart';
  return (
    <Action
      now={now}
      action={{ kind, node }}
      name={text(`diagrams.${kind}`, { name: nameOf(now, text, node) })}
      className={classes('host', { 'is-lit': isLit && isUp, 'is-down': !isUp, 'is-plain': !role })}
    >
      <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={role ? 12 : height / 2} />
      <Label x={x} y={y} size={24} room={width - 14} text={nameOf(now, text, node, width < 110 ? undefined : role)} />
      {isUp ? null : <Cross x={x + width / 2 - 6} y={y - height / 2 + 6} arm={8} />}
    </Action>
  );
}

/** A link from the node `from` on. `bend` is the control point of a curve. */
export type Course = { readonly from: NodeId; readonly start: Point; readonly end: Point; readonly bend?: Point };

function pointOn({ start, end, bend }: Course, part: number): Point {
  const between = (a: Point, b: Point): Point => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });
  return bend ? between(between(start, bend), between(bend, end)) : between(start, end);
}

type WireProps = { readonly now: Now; readonly link: LinkAt; readonly course: Course; readonly look?: string };

export function Wire({ now, link: { spec, state }, course, look = '' }: WireProps): ReactNode {
  const text = useText();
  const isCut = state.cut.some((position) => position !== null);
  const { start, end, bend = start } = course;
  const path = `M${start.x} ${start.y}Q${bend.x} ${bend.y} ${end.x} ${end.y}`;
  const kind = isCut ? 'restore' : 'cut';
  return (
    <Action
      now={now}
      action={{ kind, link: spec.id }}
      name={text(`diagrams.${kind}`, { name: sessionNames(now.session).link(spec.id) })}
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
export function Packets({ now: { frame, time }, link, course, side = 34, isSpare }: PacketsProps): ReactNode {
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
