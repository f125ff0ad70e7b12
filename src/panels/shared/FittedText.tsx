import type { ReactNode, SVGProps } from 'react';
import { textWidth } from '../../stage/layout/geometry.ts';

const SIZE_MIN = 11;

type Props = SVGProps<SVGTextElement> & { readonly text: string; readonly room: number; readonly size: number };

/** SVG text that is at most `room` wide (px): smaller at first, and then cut. */
export function FittedText({ text, room, size, ...rest }: Props): ReactNode {
  const fitting = (size * room) / Math.max(1, textWidth(text, size, true));
  const kept = Math.max(1, Math.floor((text.length * fitting) / SIZE_MIN) - 1);
  return (
    <text {...rest} fontSize={Math.max(SIZE_MIN, Math.min(size, Math.floor(fitting)))}>
      {fitting < SIZE_MIN ? `${text.slice(0, kept)}…` : text}
    </text>
  );
}
