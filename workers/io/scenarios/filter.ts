import { FilterError, knownWhenSent, parseFilter, type Filter } from '../../core/model/filter.ts';
import { InputError } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';

/** A display filter that somebody typed. @throws InputError that names the place */
export function readFilter(text: string): Filter {
  try {
    return parseFilter(text);
  } catch (error) {
    if (error instanceof FilterError) throw new InputError(error.key, error.args);
    throw error;
  }
}

/**
 * A filter for a breakpoint, which is evaluated when a message is sent.
 * @param protocols the filter names of the run's protocols: `raft`, `http`
 * @throws InputError if the filter is invalid, or uses a field that is unknown at send time
 */
export function checkBreakpoint(text: string, protocols: readonly string[]): void {
  const known: readonly string[] = [...knownWhenSent, ...protocols];
  const unknown = readFilter(text).names.find(
    (name) => !known.includes(name) && !protocols.includes(name.split('.')[0]!),
  );
  if (unknown !== undefined) {
    throw new InputError('filter.not-yet', { name: unknown, nearest: nearest(unknown, known) ?? known.join(', ') });
  }
}
