import type { ReactNode, Ref } from 'react';
import { joinFiles } from '../util/join-files.ts';

type Props = {
  readonly ref: Ref<HTMLInputElement>;
  readonly label: string;
  readonly accept?: string;
  readonly multiple?: boolean;
  readonly take: (file: File) => void;
};

/** Unseen: a button of the page clicks it. */
export function FileInput({ ref, label, accept, multiple, take }: Props): ReactNode {
  return (
    <input
      ref={ref}
      type="file"
      hidden
      aria-label={label}
      accept={accept}
      multiple={multiple}
      onChange={({ target }) => {
        const chosen = joinFiles(target.files);
        // The same file can be chosen again after it was mended.
        target.value = '';
        if (chosen) take(chosen);
      }}
    />
  );
}
