import type { ProtocolWarning } from '../../../../core/model/protocol.ts';

/** `code` names the text `warning.rabbitmq-CODE`. `what` is the setting or the name at fault, `where` who has it. */
export type Finding = { readonly code: string; readonly what: string; readonly where: string };

/** So many places are named in one warning. */
const NAMED_MAX = 3;

export function findingIf(condition: boolean, code: string, what: string, where: string): readonly Finding[] {
  return condition ? [{ code, what, where }] : [];
}

/** One warning for all findings that differ only in their place. */
export function warningsFrom(findings: readonly Finding[]): readonly ProtocolWarning[] {
  const groups = new Map<string, { readonly code: string; readonly what: string; readonly places: Set<string> }>();
  for (const { code, what, where } of findings) {
    const key = `${code} ${what}`;
    if (!groups.has(key)) groups.set(key, { code, what, places: new Set() });
    groups.get(key)!.places.add(where);
  }
  return [...groups.values()].map(({ code, what, places }) => {
    const where = [...[...places].slice(0, NAMED_MAX), ...(places.size > NAMED_MAX ? ['…'] : [])].join(', ');
    return { key: `warning.rabbitmq-${code}`, args: { what, where } };
  });
}
