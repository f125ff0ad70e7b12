/** Which parts of a system can do each other's work. */
import { listCalls, withFallbacks } from './calls.ts';
import { endOf, endsOf, type Part } from './part.ts';
import { listTransitiveCallers } from './reactions.ts';

/** Sets of names of which one is enough for a call: the parts behind a balancer, or a call and its fallbacks. */
function listAlternatives(parts: readonly Part[]): string[][] {
  return parts.flatMap((caller) => {
    const callees = endsOf(parts, caller, 'calls').map(({ name }) => name);
    if (caller.is === 'balancer') return [callees];
    if (caller.is === 'cache') return callees.map((callee) => [caller.name, callee]);
    return listCalls(caller).map((call) => withFallbacks(call).map(({ to }) => endOf(to).part));
  });
}

/** The parts on which work depends while one is down: the alternatives to it or its callers, and all that they call. */
export function listBackups(parts: readonly Part[], part: Part): readonly Part[] {
  const alternatives = listAlternatives(parts);
  const names = [part, ...listTransitiveCallers(parts, [part])].flatMap(({ name }) =>
    alternatives.flatMap((some) => (some.includes(name) ? some.filter((other) => other !== name) : [])),
  );
  const backups = new Set(parts.filter(({ name }) => names.includes(name)));
  for (const backup of backups) endsOf(parts, backup, 'calls').forEach((callee) => backups.add(callee));
  return [...backups].filter((backup) => backup !== part);
}
