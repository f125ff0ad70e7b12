import type { RefObject } from 'react';
import { useMeasured } from './useMeasured.ts';
import { scaleOf } from './scale.ts';

const widthOf = (box: HTMLElement): number => Math.round(box.getBoundingClientRect().width / scaleOf(box));

/** The width of an element in px, kept up to date. */
export function useWidth(element: RefObject<HTMLElement | null>): number {
  return useMeasured(element, widthOf, 600);
}
