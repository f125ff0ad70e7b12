/** The names of all lists, once each. A name that only a later list has stays before the name that follows it there. */
export function mergeOrders(lists: readonly (readonly string[])[]): readonly string[] {
  return lists.reduce((merged, list) => {
    const all = [...merged];
    let place = all.length;
    for (const name of list.toReversed()) {
      if (all.includes(name)) place = all.indexOf(name);
      else all.splice(place, 0, name);
    }
    return all;
  }, []);
}
