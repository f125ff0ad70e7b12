/** Moves marks into a layer of their own, and back to where they lay. */
export type Lift = {
  /** Null for marks that are not drawn. */
  take(marks: readonly (SVGGElement | undefined)[]): void;
  back(): void;
};

/** What is dragged lies above: the browser then paints it alone, and not the hundreds of marks that stand still. */
export function mountLift(layer: SVGSVGElement): Lift {
  let lifted: { readonly mark: SVGGElement; readonly parent: Node; readonly next: Node | null }[] = [];

  /** A mark that is moved loses the keyboard. */
  const keepingFocus = (move: () => void): void => {
    const focused = document.activeElement;
    move();
    if (focused instanceof SVGElement && focused !== document.activeElement) focused.focus({ preventScroll: true });
  };

  return {
    take(marks) {
      keepingFocus(() => {
        for (const mark of marks) {
          if (!mark?.parentNode) continue;
          lifted.push({ mark, parent: mark.parentNode, next: mark.nextSibling });
          layer.append(mark);
        }
      });
    },
    back() {
      if (lifted.length === 0) return;
      // The last first: each lies before one that is there again.
      keepingFocus(() => {
        for (const { mark, parent, next } of lifted.toReversed()) parent.insertBefore(mark, next);
      });
      lifted = [];
    },
  };
}
