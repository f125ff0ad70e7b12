import type { ReactNode, Ref } from 'react';

type Props = {
  readonly ref: Ref<HTMLInputElement>;
  readonly label: string;
  readonly accept?: string;
  readonly take: (file: File) => void;
};

/** Unseen: a button of the page clicks it. */
export function FileInput({ ref, label, accept, take }: Props): ReactNode {
  return (
    <input
      ref={ref}
      type="file"
      hidden
      aria-label={label}
      accept={accept}
      onChange={({ target }) => {
        const chosen = target.files?.[0];
        // The same file can be chosen again after it was mended.
        target.value = '';
        if (chosen) take(chosen);
      }}
    />
  );
}
