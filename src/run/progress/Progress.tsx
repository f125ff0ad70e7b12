import { useEffect, useState, type ReactNode } from 'react';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { ProgressProps } from './ProgressBar.tsx';

const ProgressBar = lazyComponent(
  () => import('./ProgressBar.tsx'),
  (module) => module.ProgressBar,
);

/** Work that takes longer than this (ms) is shown. */
const SLOW = 500;

/** A progress bar that is mounted while long work runs. Work that ends quickly shows nothing. */
export function Progress(props: ProgressProps): ReactNode {
  const [slow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW);
    return () => clearTimeout(timer);
  }, []);
  return slow ? <ProgressBar {...props} /> : null;
}
