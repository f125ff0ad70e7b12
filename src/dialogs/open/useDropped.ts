import { useEffect, useState } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { takeFiles } from '../../base/util/take-files.ts';

/** Uses the event's path: the target may be in a shadow root, or be a line that the editor has just replaced. */
function isTyping(event: Event): boolean {
  const fields = 'input, textarea, select, [contenteditable]';
  return event.composedPath().some((target) => target instanceof HTMLElement && target.matches(fields));
}

/** Brackets, a diagram's first word, a scenario's `run`, two lines that end in a value, or lines of two names each. */
const FILE_LIKE =
  /^\s*[<{[]|^%3Cmx|=\s*[\w.(]*[[{]|graph\b[^\n]{0,80}[[{]|(^|\n)(\s*(graph|flowchart)|run:)\s|([\d∞}]|inf)[\s,;|]*\n.*[\s,;|]\S{0,20}([\d∞}]|inf)|^(\S+[ \t,]\S+(\r?\n|$)){2,}$/i;

/** The pasted file, or pasted text that looks like a file's content. Prose pasted by mistake opens nothing. */
function pastedFile(data: DataTransfer | null, name: string): File | null {
  const [file] = data?.files ?? [];
  const text = data?.getData('text/plain') ?? '';
  return file ?? (FILE_LIKE.test(text.slice(0, 2000)) ? new File([text], name) : null);
}

/** Takes a file that is dropped or pasted anywhere in the window. @returns whether a file is being dragged over it */
export function useDropped(take: (file: File) => void): boolean {
  const text = useText();
  const [hovering, setHovering] = useState(false);
  useEffect(() => {
    const carriesFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') ?? false;
    const over = (event: DragEvent): void => {
      if (!carriesFiles(event)) return;
      event.preventDefault();
      setHovering(true);
    };
    const leave = (event: DragEvent): void => {
      // The drag has left the window, not just one element.
      if (event.relatedTarget === null) setHovering(false);
    };
    const drop = (event: DragEvent): void => {
      if (!carriesFiles(event)) return;
      event.preventDefault();
      setHovering(false);
      const { files, items } = event.dataTransfer!;
      takeFiles(
        [...files],
        take,
        [...items].flatMap((item) => item.webkitGetAsEntry() ?? []),
      );
    };
    const paste = (event: ClipboardEvent): void => {
      const pasted = isTyping(event) ? null : pastedFile(event.clipboardData, text('open.pasted'));
      if (!pasted) return;
      event.preventDefault();
      take(pasted);
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener('paste', paste, { signal });
    // Also on `dragenter`: a drop that follows at once is accepted only if this event was cancelled.
    addEventListener('dragenter', over, { signal });
    addEventListener('dragover', over, { signal });
    addEventListener('dragleave', leave, { signal });
    addEventListener('drop', drop, { signal });
    return () => listening.abort();
  }, [text, take]);
  return hovering;
}
