import type { Cut, Intervention } from '../../../workers/core/model/intervention.ts';
import type { LinkId, LinkSpec } from '../../../workers/core/model/topology.ts';

/** Tracks which directions of which links are cut. */
export class CutLinks {
  private readonly ends: ReadonlyMap<LinkId, LinkSpec['ends']>;
  private readonly cut = new Set<string>();

  constructor(links: readonly Pick<LinkSpec, 'id' | 'ends'>[]) {
    this.ends = new Map(links.map(({ id, ends }) => [id, ends]));
  }

  /**
   * Applies an intervention.
   * @returns whether it is of a kind that cuts or restores links
   */
  do(action: Intervention): boolean {
    if (action.kind === 'cut') this.take(action);
    else if (action.kind === 'partition') for (const each of action.cuts) this.take(each);
    else if (action.kind === 'restore') this.mend(action.link);
    else if (action.kind === 'heal') for (const link of action.links) this.mend(link);
    else return false;
    return true;
  }

  /** Whether at least one direction of the link is not cut. */
  joins(link: LinkId): boolean {
    return !this.cut.has(`${link} 0`) || !this.cut.has(`${link} 1`);
  }

  private take({ link, from }: Cut): void {
    for (const side of [0, 1] as const) {
      if (from === undefined || this.ends.get(link)?.[side] === from) this.cut.add(`${link} ${side}`);
    }
  }

  private mend(link: LinkId): void {
    this.cut.delete(`${link} 0`);
    this.cut.delete(`${link} 1`);
  }
}
