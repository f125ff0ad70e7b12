import type { ReactNode } from 'react';
import type { Session } from '../run/state/types.ts';
import { AddServerButton } from './AddServerButton.tsx';
import { RequestButton } from './RequestButton.tsx';

/** The tools that depend on what runs on the nodes. */
export function ProtocolButtons({ session }: { readonly session: Session }): ReactNode {
  return (
    <>
      <RequestButton session={session} />
      <AddServerButton session={session} />
    </>
  );
}
