import type { MessageGlyph } from '../../../workers/core/model/presentation/appearance.ts';
import { watchTokens } from '../../base/ui/tokens.ts';

/** The design tokens that the canvas needs, resolved to plain colours. */
export type Colours = {
  readonly hues: { readonly [hue in MessageGlyph['hue']]: string };
  /** The foreground colour on a mark of each hue. */
  readonly on: { readonly [hue in MessageGlyph['hue']]: string };
  readonly sheet: string;
  readonly ink: string;
  readonly cut: string;
};

const tokens = {
  blue: 'var(--k-blue)',
  orange: 'var(--k-orange)',
  teal: 'var(--k-teal)',
  violet: 'var(--k-violet)',
  slate: 'var(--k-slate)',
  onBlue: 'var(--on-k-blue)',
  onOrange: 'var(--on-k-orange)',
  onTeal: 'var(--on-k-teal)',
  onViolet: 'var(--on-k-violet)',
  onSlate: 'var(--on-ink)',
  sheet: 'var(--sheet)',
  ink: 'var(--ink)',
  cut: 'var(--cut)',
} as const;

/**
 * Tracks the theme's colours.
 * @returns the current colours, the same object until they change, and a function that stops tracking
 */
export function watchColours(
  parent: HTMLElement,
  changed: () => void,
): { readonly colours: () => Colours; readonly stop: () => void } {
  const watched = watchTokens(parent, tokens, changed);
  let last: { readonly read: object; readonly colours: Colours } | null = null;
  return {
    colours: () => {
      const read = watched.colours();
      if (last?.read === read) return last.colours;
      const { sheet, ink, cut, onBlue, onOrange, onTeal, onViolet, onSlate, ...hues } = read;
      last = {
        read,
        colours: {
          hues,
          on: { blue: onBlue, orange: onOrange, teal: onTeal, violet: onViolet, slate: onSlate },
          sheet,
          ink,
          cut,
        },
      };
      return last.colours;
    },
    stop: watched.stop,
  };
}
