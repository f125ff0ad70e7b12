import type { ReactNode, SVGProps } from 'react';
import { textWidth } from '../../stage/layout/geometry.ts';

const SIZE_MIN = 11;
/** Letters stay legible at this fraction of their width. */
const CONDENSED = 0.85;

type Props = SVGProps<SVGTextElement> & { readonly text: string; readonly room: number; readonly size: number };

function cutToFit(text: string, room: number): string {
  let kept = 1;
  while (kept < text.length && textWidth(`${text.slice(0, kept + 1)}…`, SIZE_MIN, true) <= room) kept++;
  return `${text.slice(0, kept)}…`;
}

/** SVG text that is at most `room` wide (px): smaller at first, then condensed, and then cut. */
export function FittedText({ text, room, size, ...rest }: Props): ReactNode {
  const fitting = (size * room) / Math.max(1, textWidth(text, size, true));
  const shown = fitting < SIZE_MIN * CONDENSED ? cutToFit(text, room) : text;
  const fontSize = Math.max(SIZE_MIN, Math.min(size, Math.floor(fitting)));
  return (
    <text
      {...rest}
      fontSize={fontSize}
      textLength={fitting < size ? Math.min(room, textWidth(shown, fontSize, true)) : undefined}
      lengthAdjust="spacingAndGlyphs"
    >
      {shown}
    </text>
  );
}
