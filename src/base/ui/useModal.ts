import { useLayoutEffect, useRef, type RefObject } from 'react';

/**
 * For a dialog that is modal as long as it is mounted. It is opened before another key can be pressed, and closed while
 * it is still in the document: only then does the browser give the focus back.
 */
export function useModal(): RefObject<HTMLDialogElement | null> {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  return element;
}
