import type { ReactNode, Ref } from 'react';
import { takeFiles } from '../util/take-files.ts';

type Props = {
  readonly ref: Ref<HTMLInputElement>;
  readonly label: string;
  readonly accept?: string;
  readonly multiple?: boolean;
  readonly take: (file: File) => void;
};

/** A hidden file input, which a visible button clicks. */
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
        const chosen = [...(target.files ?? [])];
        // Reset, so that the same file can be chosen again after it was fixed.
        target.value = '';
        takeFiles(chosen, take);
      }}
    />
  );
}
