import type { ReactNode, SVGProps } from 'react';
import { shortenToFit } from '../../stage/labels/shorten.ts';
import { textWidth } from '../../stage/layout/geometry.ts';

const SIZE_MIN = 11;
/** Letters stay legible at this fraction of their width. */
const CONDENSED = 0.85;

type Props = SVGProps<SVGTextElement> & { readonly text: string; readonly room: number; readonly size: number };

/** SVG text that is at most `room` wide (px): smaller at first, then condensed, and then shortened. */
export function FittedText({ text, room, size, ...rest }: Props): ReactNode {
  const shown = shortenToFit(text, (form) => textWidth(form, SIZE_MIN, true) * CONDENSED <= room);
  const fitting = (size * room) / Math.max(1, textWidth(shown, size, true));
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
