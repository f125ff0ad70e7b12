import type { NoteArgs } from '../../../../core/model/event.ts';
import type { RequestContext } from '../state.ts';

/** In a system, `request` is only the number of a call. All other parts name the request by its trace. */
export function traced(args: NoteArgs, { context }: { readonly context: RequestContext | null }): NoteArgs {
  return context ? { ...args, requestShown: context.trace } : args;
}
