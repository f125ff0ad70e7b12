/**
 * How a group's leader shares the partitions out among the members (kafka.apache.org, `partition.assignment.strategy`).
 */
import type { Assignment, Member } from '../messages.ts';
import type { Config } from '../state.ts';

type Strategy = Config['partition.assignment.strategy'];

/** The members in the order of their ids, in which all strategies go. */
export function assign(
  strategy: Strategy,
  partitions: readonly string[],
  members: readonly Member[],
): readonly Assignment[] {
  const sorted = members.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  switch (strategy) {
    case 'range':
      return range(partitions, sorted);
    case 'roundrobin':
      return sorted.map(({ id }, at) => ({
        member: id,
        partitions: partitions.filter((_partition, number) => number % sorted.length === at),
      }));
    case 'sticky':
      return sticky(partitions, sorted);
    case 'cooperative-sticky':
      return withoutMoving(sticky(partitions, sorted), sorted);
  }
}

/** Neighbouring partitions together, topic by topic; the first members get one more where it does not come out even. */
function range(partitions: readonly string[], members: readonly Member[]): readonly Assignment[] {
  const topicOf = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));
  const topics = [...new Set(partitions.map(topicOf))].map((topic) =>
    partitions.filter((partition) => topicOf(partition) === topic),
  );
  const firstOf = (at: number, { length }: readonly string[]): number =>
    Math.floor(length / members.length) * at + Math.min(at, length % members.length);
  return members.map(({ id }, at) => ({
    member: id,
    partitions: topics.flatMap((topic) => topic.slice(firstOf(at, topic), firstOf(at + 1, topic))),
  }));
}

/** As even as can be, and everybody keeps as much as that allows. */
function sticky(partitions: readonly string[], members: readonly Member[]): readonly Assignment[] {
  const least = Math.floor(partitions.length / members.length);
  let larger = partitions.length % members.length;
  const kept = members.map(({ id, owned }) => {
    const own = partitions.filter((partition) => owned.includes(partition));
    const keepsMore = own.length > least && larger > 0;
    if (keepsMore) larger--;
    return { member: id, partitions: own.slice(0, least + (keepsMore ? 1 : 0)) };
  });
  const free = partitions.filter((partition) => !kept.some((one) => one.partitions.includes(partition)));
  for (const partition of free) {
    const fewest = kept.reduce(
      (best, { partitions: own }, at) => (own.length < kept[best]!.partitions.length ? at : best),
      0,
    );
    kept[fewest] = { member: kept[fewest]!.member, partitions: [...kept[fewest]!.partitions, partition] };
  }
  return kept;
}

/**
 * What somebody else still reads is given to nobody yet: first its owner lets go of it, and then the group shares out
 * again (KIP-429).
 */
function withoutMoving(wanted: readonly Assignment[], members: readonly Member[]): readonly Assignment[] {
  const ownerOf = (partition: string): string | undefined => members.find(({ owned }) => owned.includes(partition))?.id;
  return wanted.map(({ member, partitions }) => ({
    member,
    partitions: partitions.filter((partition) => (ownerOf(partition) ?? member) === member),
  }));
}
