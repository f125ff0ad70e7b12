import type { ReactNode } from 'react';

const REGION_ICON = 'M2.5 5.5v-3h3M10.5 2.5h3v3M13.5 10.5v3h-3M5.5 13.5h-3v-3';

/** @param icon the icon of a kind of part; undefined for a region */
export function PartIcon({ icon = REGION_ICON }: { readonly icon?: string | undefined }): ReactNode {
  return (
    <svg className="i particon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
      <path d={icon} />
    </svg>
  );
}
