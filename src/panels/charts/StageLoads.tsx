import { useEffect, useRef, type ReactNode, type RefObject } from 'react';
import { useMeasures } from '../../run/state/measures.ts';
import type { Session } from '../../run/state/types.ts';

/** The broadest link carries all data; what comes by several times makes it no broader. */
const BROADEST = 14;

/**
 * Draws links as broad as what they carry just now. They keep their elements, and this is the only one to set their
 * style.
 */
export function StageLoads({
  session,
  stage,
}: {
  readonly session: Session;
  readonly stage: RefObject<HTMLElement | null>;
}): ReactNode {
  const loads = useMeasures(session)?.loads;
  const drawn = useRef<readonly string[]>([]);
  const elements = useRef(new Map<string | undefined, SVGGElement>());
  useEffect(() => {
    // In half pixels: a change that nobody sees would have all links painted again.
    const widths = new Map(
      loads
        ?.map(({ link, part }) => [link, Math.round(2 * BROADEST * Math.min(1, part)) / 2] as const)
        .filter(([, width]) => width > 0),
    );
    if ([...widths.keys()].some((link) => !elements.current.get(link)?.isConnected)) {
      elements.current = new Map(
        [...(stage.current?.querySelectorAll<SVGGElement>('g.ln') ?? [])].map((element) => [
          element.dataset['link'],
          element,
        ]),
      );
    }
    for (const link of [...drawn.current, ...widths.keys()]) {
      const [element, width] = [elements.current.get(link), widths.get(link)];
      // Not found by its style: each move of the camera sets one above all links, and the browser would look at each
      // again.
      element?.toggleAttribute('data-load', width !== undefined);
      element?.style.setProperty('--load', width === undefined ? null : `${width}px`);
    }
    drawn.current = [...widths.keys()];
  }, [loads, stage]);
  return null;
}
