import type { ReactNode, SVGProps } from 'react';
import { textWidth } from '../../stage/layout/geometry.ts';

const SIZE_MIN = 11;

type Props = SVGProps<SVGTextElement> & { readonly text: string; readonly room: number; readonly size: number };

function cutToFit(text: string, room: number): string {
  let kept = 1;
  while (kept < text.length && textWidth(`${text.slice(0, kept + 1)}…`, SIZE_MIN, true) <= room) kept++;
  return `${text.slice(0, kept)}…`;
}

/** SVG text that is at most `room` wide (px): smaller at first, and then cut. */
export function FittedText({ text, room, size, ...rest }: Props): ReactNode {
  const fitting = (size * room) / Math.max(1, textWidth(text, size, true));
  return (
    <text {...rest} fontSize={Math.max(SIZE_MIN, Math.min(size, Math.floor(fitting)))}>
      {fitting < SIZE_MIN ? cutToFit(text, room) : text}
    </text>
  );
}
