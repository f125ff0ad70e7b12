import { useEffect, useRef, type ReactNode } from 'react';

export type ByteRange = { readonly offset: number; readonly length: number };

/** The bytes per row, and the number of rows shown: enough for a whole Ethernet frame. */
const ROW = 8;
const ROWS = 190;

type Props = {
  readonly bytes: Uint8Array;
  readonly shaded: ByteRange | null;
  readonly lit: ByteRange | null;
  readonly light: (at: number) => void;
  /** Called when a byte is clicked. */
  readonly pick?: ((at: number) => void) | undefined;
};

export const hexOf = (number: number, digits: number): string => number.toString(16).padStart(digits, '0');
const has = (place: ByteRange | null, at: number): boolean =>
  place !== null && at >= place.offset && at < place.offset + place.length;
const letterOf = (byte: number): string => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.');

/** A hex dump in rows of eight bytes, with their ASCII characters. */
export function Hex({ bytes, shaded, lit, light, pick }: Props): ReactNode {
  const rows = Math.ceil(Math.min(bytes.length, ROW * ROWS) / ROW);
  const classOf = (at: number): string => (has(lit, at) ? 'lit' : has(shaded, at) ? 'shaded' : '');
  const box = useRef<HTMLDivElement>(null);
  // Scroll to the hovered field, which may lie outside the visible rows.
  useEffect(() => {
    const hex = box.current;
    const row = lit && !hex?.matches(':hover') ? hex?.children[Math.floor(lit.offset / ROW)] : undefined;
    if (
      hex &&
      row instanceof HTMLElement &&
      (row.offsetTop < hex.scrollTop || row.offsetTop + row.offsetHeight > hex.scrollTop + hex.clientHeight)
    ) {
      hex.scrollTop = row.offsetTop - hex.clientHeight / 2;
    }
  }, [lit]);
  return (
    <div ref={box} className="hex mono" aria-hidden="true" tabIndex={-1}>
      {Array.from({ length: rows }, (_, row) => {
        const part = [...bytes.subarray(row * ROW, (row + 1) * ROW)];
        return (
          <div key={row}>
            <span className="place">{hexOf(row * ROW, 4)}</span>
            <span className="digits">
              {part.map((byte, at) => (
                <i key={at} className={classOf(row * ROW + at)} onPointerEnter={() => light(row * ROW + at)}>
                  {pick ? (
                    <button type="button" tabIndex={-1} onClick={() => pick(row * ROW + at)}>
                      {hexOf(byte, 2)}
                    </button>
                  ) : (
                    hexOf(byte, 2)
                  )}
                </i>
              ))}
            </span>
            <span className="letters">
              {part.map((byte, at) => (
                <i key={at} className={has(lit, row * ROW + at) ? 'lit' : ''}>
                  {letterOf(byte)}
                </i>
              ))}
            </span>
          </div>
        );
      })}
      {bytes.length > ROW * ROWS ? <div>…</div> : null}
    </div>
  );
}
