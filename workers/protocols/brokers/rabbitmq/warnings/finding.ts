import type { ProtocolWarning } from '../../../../core/model/protocol.ts';

/**
 * `code` names the text `warning.rabbitmq-CODE`. `what` is the setting or name at fault, `where` its owner, and `other`
 * a setting that cancels its effect.
 */
export type Finding = { readonly code: string; readonly what: string; readonly where: string; readonly other?: string };

/** The maximum number of places named in one warning. */
const NAMED_MAX = 3;

export function findingIf(condition: boolean, code: string, what: string, where: string): readonly Finding[] {
  return condition ? [{ code, what, where }] : [];
}

export function noEffectIf(condition: boolean, what: string, other: string, where: string): readonly Finding[] {
  return condition ? [{ code: 'no-effect', what, other, where }] : [];
}

/** One warning for all findings that differ only in their place. */
export function warningsFrom(findings: readonly Finding[]): readonly ProtocolWarning[] {
  const groups = new Map<string, Omit<Finding, 'where'> & { readonly places: Set<string> }>();
  for (const { where, ...finding } of findings) {
    const key = `${finding.code} ${finding.what} ${finding.other}`;
    if (!groups.has(key)) groups.set(key, { ...finding, places: new Set() });
    groups.get(key)!.places.add(where);
  }
  return [...groups.values()].map(({ code, places, ...settings }) => {
    const where = [...[...places].slice(0, NAMED_MAX), ...(places.size > NAMED_MAX ? ['…'] : [])].join(', ');
    return { key: `warning.rabbitmq-${code}`, args: { ...settings, where } };
  });
}
