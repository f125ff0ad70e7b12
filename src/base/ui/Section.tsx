import type { ReactNode } from 'react';

type SectionProps = { readonly title: ReactNode; readonly aside?: ReactNode; readonly children: ReactNode };

export function Section({ title, aside, children }: SectionProps): ReactNode {
  return (
    <div className="sec">
      <div className="h">
        <h3>{title}</h3>
        {aside === undefined ? null : <span>{aside}</span>}
      </div>
      {children}
    </div>
  );
}
