import type { ReactNode } from 'react';

/** Paths on the grid of `icons.tsx`, by the kind of part. */
const paths: { readonly [kind: string]: string } = {
  clients: 'M4 5a2 2 0 1 0 4 0 2 2 0 0 0-4 0M2 13a4 4 0 0 1 8 0M10.5 3.2a2 2 0 0 1 0 3.6M12 9.6a4 4 0 0 1 2 3.4',
  balancer: 'M2 8h12M6 8c2.5 0 2-4.5 4.5-4.5H14M6 8c2.5 0 2 4.5 4.5 4.5H14',
  service: 'M2.5 3h11v4h-11zM2.5 9h11v4h-11zM5 5h.01M5 11h.01',
  cache: 'M4.5 4.5h7v7h-7zM6.5 2v2.5M9.5 2v2.5M6.5 11.5V14M9.5 11.5V14M2 6.5h2.5M2 9.5h2.5M11.5 6.5H14M11.5 9.5H14',
  database: 'M3 4c0-2.6 10-2.6 10 0S3 6.6 3 4v8c0 2.6 10 2.6 10 0V4M3 8c0 2.6 10 2.6 10 0',
  kafka: 'M2.5 4h2M7 4h2M11.5 4h2M2.5 8h2M7 8h2M2.5 12h2M7 12h2M11.5 12h2',
  rabbitmq: 'M2 5h12v6H2M6.5 7v2M9 7v2M11.5 7v2',
  mqtt: 'M3 13h.01M3 9a4 4 0 0 1 4 4M3 6a7 7 0 0 1 7 7M3 3a10 10 0 0 1 10 10',
  raft: 'M6.3 3.4a1.7 1.7 0 1 1 3.4 0 1.7 1.7 0 0 1-3.4 0M2 12.3a1.7 1.7 0 1 1 3.4 0 1.7 1.7 0 0 1-3.4 0M10.6 12.3a1.7 1.7 0 1 1 3.4 0 1.7 1.7 0 0 1-3.4 0M7.2 5 4.5 10.8M8.8 5l2.7 5.8M5.4 12.3h5.2',
  router: 'M3 5.5h10l-2.5-2.5M13 10.5H3l2.5 2.5',
  region: 'M2.5 5.5v-3h3M10.5 2.5h3v3M13.5 10.5v3h-3M5.5 13.5h-3v-3',
};

export function PartIcon({ kind }: { readonly kind: string }): ReactNode {
  return (
    <svg className="i particon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
      <path d={Object.hasOwn(paths, kind) ? paths[kind] : undefined} />
    </svg>
  );
}
