import { useEffect } from 'react';
import { followServed } from '../../../run/code/served.ts';
import type { Session } from '../../../run/state/types.ts';
import { editingOf } from '../system/editing.ts';

/** Runs the file of `netsplit serve FILE` again whenever it is saved. Without that server, the run is like any other. */
export function ServedFile({ session, id }: { readonly session: Session; readonly id: string }): null {
  useEffect(() => {
    const editing = editingOf(session);
    return followServed(
      id,
      (served) => editing.follow(served),
      () => editing.store.setState({ served: null }),
    );
  }, [session, id]);
  return null;
}
