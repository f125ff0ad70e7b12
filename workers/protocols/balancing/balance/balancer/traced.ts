import type { RequestContext } from '../state.ts';

/**
 * In a system, `request` is only the id of a call, so the note also gets the trace id that all other parts use.
 * @param args changed in place: a spread that adds a key would cost a twentieth of a system's run time
 */
export function traced<const Args extends { readonly request: number }>(
  args: Args,
  { context }: { readonly context: RequestContext | null },
): Args {
  if (context) (args as { requestShown?: string }).requestShown = context.trace;
  return args;
}
