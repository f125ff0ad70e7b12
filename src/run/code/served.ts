import { algorithmCode } from '../../../workers/core/model/scenario.ts';
import type { Served } from '../../../workers/service/contract.ts';
import { agreeTo } from './consent.ts';

/**
 * Subscribes to changes of the file given to `netsplit serve FILE`. The user named that file on the command line, which
 * counts as consent to run its code.
 * @param missing called when no server has the file, or the server has stopped
 * @returns a function that unsubscribes
 */
export function followServed(id: string, take: (served: Served) => void, missing: () => void): () => void {
  const events = new EventSource(id);
  events.addEventListener('message', ({ data }: MessageEvent<string>) => {
    const served: Served = JSON.parse(data);
    const code = 'code' in served ? served.code : 'source' in served ? algorithmCode(served) : undefined;
    if (code !== undefined) agreeTo(code);
    take(served);
  });
  events.addEventListener('error', missing);
  return () => events.close();
}

export async function servedNow(id: string): Promise<Served | null> {
  let stop: (() => void) | undefined;
  const first = new Promise<Served | null>((resolve) => (stop = followServed(id, resolve, () => resolve(null))));
  return first.finally(() => stop?.());
}
