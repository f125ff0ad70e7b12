/** The list of a release: lines such as `switches of raft-small, raft-chaos: one two`, in which groups with the same names share a line. */

export function readList(text: string): readonly string[] {
  return text
    .split('\n')
    .filter(Boolean)
    .flatMap((line) => {
      const [, kind = '', owners = '', names = ''] = /^(.+? of |)(.+?): (.+)$/.exec(line) ?? [];
      return owners.split(', ').flatMap((owner) => names.split(' ').map((name) => `${kind}${owner}: ${name}`));
    });
}

export function writeList(all: readonly string[]): string {
  const groups = new Map<string, string[]>();
  for (const [group = '', name = ''] of all.map((each) => each.split(': '))) {
    groups.set(group, [...(groups.get(group) ?? []), name]);
  }
  const lines = new Map<string, { kind: string; owners: string[]; names: string }>();
  for (const [group, own] of groups) {
    const [kind, names] = [/^.+? of /.exec(group)?.[0] ?? '', own.toSorted().join(' ')];
    const owners = [...(lines.get(kind + names)?.owners ?? []), group.slice(kind.length)];
    lines.set(kind + names, { kind, owners, names });
  }
  return [...lines.values()]
    .map(({ kind, owners, names }) => `${kind}${owners.join(', ')}: ${names}\n`)
    .sort()
    .join('');
}
