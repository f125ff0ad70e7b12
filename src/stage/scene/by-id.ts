/** Indexes the nodes or links of successive frames by id. Of thousands, only a few differ from the previous frame. */
export class ById<Item extends { readonly spec: { readonly id: string } }> {
  private list: readonly Item[] = [];
  private readonly items = new Map<string, Item>();

  get(id: string): Item | undefined {
    return this.items.get(id);
  }

  /** @returns the items that are new or have changed */
  update(list: readonly Item[]): readonly Item[] {
    const before = this.list;
    if (list === before) return [];
    this.list = list;
    const changed = list.filter((item, at) => item !== before[at]);
    before.forEach((item, at) => item === list[at] || this.items.delete(item.spec.id));
    for (const item of changed) this.items.set(item.spec.id, item);
    return changed;
  }
}
