import type { RefObject } from 'react';
import { useMeasured } from '../../base/ui/useMeasured.ts';

const heightOf = (box: HTMLElement): number => box.clientHeight;

/** The visible height of an element in px, excluding overflow, kept up to date. */
export function useHeight(element: RefObject<HTMLElement | null>): number {
  return useMeasured(element, heightOf, 0);
}
