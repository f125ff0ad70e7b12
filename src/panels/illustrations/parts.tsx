/** What the illustrations share. Lengths are in the units of the picture, which is scaled as a whole. */
import { useContext, type ReactNode } from 'react';
import type { DrawnNode } from '../../../workers/core/model/presentation/illustration.ts';
import type { TextRef } from '../../../workers/core/model/presentation/view.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { textWidth, type Point, type Size } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import type { StageViewProps } from '../shared/stage-view.ts';

export type IllustrationProps<Shown> = StageViewProps & { readonly shown: Shown };

const HUES = ['blue', 'orange', 'teal', 'violet'];
const WIDTH_MAX = 1600;

/** The class that colours the thing at this place. The first three hues are those of the sliders. */
export const hueOf = (place: number | null): string => `hue-${place === null ? 'grey' : HUES[place % HUES.length]}`;

/** The width with which a picture of this height fills its room, but at least `least`. */
export function widthWithin(room: Size, height: number, least: number): number {
  return Math.max(least, Math.min(WIDTH_MAX, (height * room.width) / room.height));
}

/** Translates a protocol's text, with the names of the nodes. */
export function useSay(): (ref: TextRef) => string {
  const text = useText();
  const names = useContext(NamesContext);
  return ({ key, args }) => text(runtimeKey(key), args, names);
}

export function Picture({ width, height, children }: Size & { readonly children: ReactNode }): ReactNode {
  return (
    <svg className="illustration" viewBox={`0 0 ${width} ${height}`}>
      {children}
    </svg>
  );
}

type MovingProps = Point & { readonly className?: string; readonly children: ReactNode };

/** A group that glides to its new place. */
export function Moving({ x, y, className = '', children }: MovingProps): ReactNode {
  return (
    <g className={classes('gliding', className)} style={{ transform: `translate(${x}px, ${y}px)` }}>
      {children}
    </g>
  );
}

type LabelProps = Partial<Point> & {
  readonly size?: number;
  /** A longer text is set smaller. */
  readonly room?: number;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly className?: string;
  readonly children: string;
};

export function Label({ size = 24, room = Infinity, anchor = 'middle', children, ...rest }: LabelProps): ReactNode {
  const fontSize = Math.min(size, (size * room) / textWidth(children, size, true));
  return (
    <text {...rest} fontSize={fontSize} textAnchor={anchor}>
      {children}
    </text>
  );
}

/** A rounded rectangle around a point. */
export function Card({ x = 0, y = 0, width, height, className = 'box' }: CardProps): ReactNode {
  const rx = Math.min(12, height / 6);
  return <rect className={className} x={x - width / 2} y={y - height / 2} width={width} height={height} rx={rx} />;
}

type CardProps = Partial<Point> & Size & { readonly className?: string };

/** The cross at the corner of a node that is down. */
export function Cross({ x, y }: Point): ReactNode {
  return (
    <g className="crossed" transform={`translate(${x} ${y})`}>
      <circle r={15} />
      <path d="M-6-6 6 6M6-6-6 6" />
    </g>
  );
}

type NodeBoxProps = CardProps & Point & { readonly of: DrawnNode; readonly note?: string };

/** A node as a box with its name, and a note below that. */
export function NodeBox({ of, note = '', className = '', ...box }: NodeBoxProps): ReactNode {
  const { x, y, width, height } = box;
  return (
    <g className={classes(className, { stopped: !of.isUp })}>
      <Card {...box} />
      <Label
        x={x}
        y={note ? y - height / 5 : y}
        size={Math.min(28, height / 2.2)}
        room={width - 14}
        className="hued bold"
      >
        {useContext(NamesContext).node(of.node)}
      </Label>
      {note ? (
        <Label x={x} y={y + height / 4} size={Math.min(22, height / 3)} room={width - 10} className="hued">
          {note}
        </Label>
      ) : null}
      {of.isUp ? null : <Cross x={x + width / 2 - 4} y={y - height / 2 + 4} />}
    </g>
  );
}

/** A curve that leaves and arrives horizontally. */
export function branchPath(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2;
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`;
}
