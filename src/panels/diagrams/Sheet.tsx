/** What all diagrams share: their size, their words and their shapes. Lengths are in the units of the sheet, which is scaled as a whole. */
import { use, type ReactNode, type SVGProps } from 'react';
import type { TextRef } from '../../../workers/core/model/presentation/process-view.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { useRuns } from '../../run/state/runs.ts';
import { textWidth, type Point, type Size as Extent } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { FittedText } from '../shared/FittedText.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import './diagrams.css';

/** `diagram` is the first of `diagrams`. */
export type DiagramProps<Shown> = StageViewProps & { readonly diagram: Shown; readonly diagrams: readonly Shown[] };

const HUES = ['k-blue', 'k-orange', 'k-teal', 'k-violet'];
const WIDTH_MAX = 1600;

/** The class that colours the thing at this place. The first three hues are those of the sliders. */
export const hueOf = (place: number | null): string => (place === null ? 'k-slate' : HUES[place % HUES.length]!);

/** Translates a protocol's text, with the names of the nodes. */
export function useWords(): (words: TextRef) => string {
  const [text, names] = [useText(), use(NamesContext)];
  return ({ key, args }) => text(runtimeKey(key), args, names);
}

/** In the units of a diagram, in which its smallest words are 20 high. */
export type Size = { readonly width: number; readonly height: number; readonly isNarrow: boolean };

/** On a phone, the height that is left to the button in the top corner. */
const CORNER = 36;

/** Whether the diagram is one of two, above each other. */
export function useIsLow({ session, width, height }: StageViewProps): boolean {
  return useRuns(session).length > 1 && width > 2.5 * height;
}

/** @param least the height that the diagram needs */
export function sizeFor({ width, height }: StageViewProps, least = 440): Size {
  const isNarrow = width < 1.3 * height;
  const scale = isNarrow ? Math.min(width / 560, height / (480 + CORNER)) : Math.min(width / 1000, height / least);
  return {
    width: Math.min(1400, width / scale),
    height: isNarrow ? Math.min(640, height / scale - CORNER) : Math.min(560, height / scale),
    isNarrow,
  };
}

/** For a diagram whose content sets its height: the width with which it fills its room, but at least `least`. */
export function widthWithin(room: Extent, height: number, least: number): number {
  return Math.max(least, Math.min(WIDTH_MAX, (height * room.width) / room.height));
}

type SheetProps = Extent & { readonly isNarrow?: boolean; readonly children: ReactNode };

export function Sheet({ width, height, isNarrow = false, children }: SheetProps): ReactNode {
  const top = isNarrow ? CORNER : 0;
  return (
    <svg className="diagram" viewBox={`0 ${-top} ${width} ${height + top}`}>
      {children}
    </svg>
  );
}

type LabelProps = SVGProps<SVGTextElement> & { readonly text: string; readonly size?: number; readonly room?: number };

export function Label({ size = 22, room = Infinity, ...rest }: LabelProps): ReactNode {
  return <FittedText size={size} room={room} {...rest} />;
}

/** A piece of a formula. `look` is its class, such as the hue of the thing that it counts. */
export type Term = readonly [text: string, look?: string];

type FormulaProps = {
  readonly terms: readonly Term[];
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly room: number;
};

export function Formula({ terms, x, y, size, room }: FormulaProps): ReactNode {
  const fitting = (size * room) / textWidth(terms.map(([text]) => text).join(' '), size, true);
  return (
    <text className="formula" x={x} y={y} fontSize={Math.min(size, fitting)}>
      {terms.map(([text, look], at) => (
        <tspan key={at} className={look}>
          {at > 0 ? ` ${text}` : text}
        </tspan>
      ))}
    </text>
  );
}

type CardProps = Partial<Point> & Extent & { readonly className?: string };

/** A rounded rectangle around a point. */
export function Card({ x = 0, y = 0, width, height, className = 'card' }: CardProps): ReactNode {
  const rx = Math.min(12, height / 6);
  return <rect className={className} x={x - width / 2} y={y - height / 2} width={width} height={height} rx={rx} />;
}

export function Cross({ x, y, arm = 10 }: Point & { readonly arm?: number }): ReactNode {
  return (
    <path className="cross" d={`M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`} />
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

/** A curve that leaves and arrives horizontally. */
export function branchPath(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2;
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`;
}
