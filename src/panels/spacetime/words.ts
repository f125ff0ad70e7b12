/** The lifelines' labels, cached because there are many and they are drawn often. */
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { currentLanguage, hasText, translate } from '../../base/i18n/text.ts';
import { capital } from '../../base/i18n/format.ts';
import { termNameOf, termOf } from '../../base/protocols/appearance.ts';
import type { Reign } from './model/cluster-history.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import type { LifelineWords } from './lifelines.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The label for the leader of a term, ballot or view. */
export function reignText({ term }: Reign, { nodes }: Frame, leader: string): string {
  const counting = nodes.flatMap(({ processes }) => processes).find((process) => termOf(process) !== undefined);
  const name = translate(runtimeKey(counting ? termNameOf(counting) : 'stage.node.term'), { term });
  return translate('spacetime.term', { term: capital(name), node: leader });
}

export class LifelineNames {
  private readonly known = new Map<NodeId, { readonly key: string; readonly words: LifelineWords }>();

  /** A node's name, and its role or "crashed". */
  of({ spec, up, processes }: NodeAt): LifelineWords {
    const role = up ? processes.findLast(({ view }) => view.role !== undefined)?.view.role : 'crashed';
    const key = `${currentLanguage()} ${spec.label} ${up} ${role ?? ''}`;
    const before = this.known.get(spec.id);
    if (before?.key === key) return before.words;
    const said = !up
      ? translate('node.crashed')
      : role !== undefined && hasText(`role.${role}`)
        ? translate(runtimeKey(`role.${role}`))
        : null;
    const words = {
      label: spec.label,
      name: said === null ? spec.label : translate('spacetime.lifeline', { label: spec.label, role: said }),
    };
    this.known.set(spec.id, { key, words });
    return words;
  }
}
