import type { Violation } from '../../../workers/core/model/invariant.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { hasText, type Translate } from '../../base/i18n/text.ts';
import type { Sentence } from '../interventions/sentences.ts';

/** An invariant's name as a text key with arguments, if the invariant's protocol has a text for it. */
export function invariantLine(name: string): Sentence {
  const key = `invariant.${name}`;
  return hasText(key) ? { key, args: {} } : { key: 'invariant.unnamed', args: { name } };
}

/** A violation as a sentence. If a check has several sentences, the violation's argument `sentence` selects one. */
export function brokenLine({ invariant, args }: Violation): Sentence {
  const { sentence } = args;
  const key = typeof sentence === 'string' ? sentence : `invariant.${invariant}.broken`;
  return hasText(key) ? { key, args } : { key: 'invariant.broken', args: { name: invariant } };
}

/** The name of an invariant in words. */
export function invariantText(name: string, text: Translate): string {
  const { key, args } = invariantLine(name);
  return text(key, args);
}

/** A violation's headline. The invariant's own name would state the opposite of what happened. */
export function violationText(name: string, text: Translate): string {
  const key = `invariant.${name}.violated`;
  return hasText(key) ? text(key) : text('invariant.violated', { name: invariantText(name, text) });
}

/** The nodes that a violation is about: those that its sentence names. */
export function culpritsOf({ args }: Violation, nodes: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
  const named = Object.values(args).flatMap((value) => (Array.isArray(value) ? value : [value]));
  return new Set(named.filter((value): value is NodeId => typeof value === 'string' && nodes.has(value)));
}
