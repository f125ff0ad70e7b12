/** The anomalies that show on one key, without a cycle. */
import type { Json } from '../../../../core/util/json.ts';
import { shown } from '../../../../core/util/shown.ts';
import { canonicalText } from '../../../../core/util/canonical.ts';
import type { Finding, Judged } from '../workload.ts';
import type { Accesses, Read } from './accesses.ts';
import type { DataType } from './data-types.ts';
import type { AnomalyName } from './models.ts';

/** Anomalies that none of Elle's models names, but that every store forbids. */
const STRICTER = ['never-written', 'own-write-missed'] as const;
const isStricter = (name: string): boolean => STRICTER.some((each) => each === name);

/** A read that shows an anomaly, with the value and the other transaction that belong to it. */
type Case = {
  readonly name: AnomalyName | (typeof STRICTER)[number];
  readonly read: Read;
  readonly other?: Json;
  readonly by?: number;
};

function casesOf(type: DataType, { writes }: Accesses, read: Read, history: readonly Judged[]): readonly Case[] {
  const values = type.valuesOf(read);
  const cases = values.flatMap((other, at): readonly Case[] => {
    const write = writes.get(other);
    if (!write) return [{ name: 'never-written', read, other }];
    if (values.indexOf(other) < at) return [{ name: 'duplicate-elements', read, other }];
    if (write.by === read.by) return read.own.includes(write.value) ? [] : [{ name: 'future-read', read, other }];
    if (history[write.by]!.outcome === 'fail') return [{ name: 'G1a', read, other, by: write.by }];
    return at === values.length - 1 && !write.isLast ? [{ name: 'G1b', read, other, by: write.by }] : [];
  });
  return type.agrees(read) ? cases : [...cases, { name: 'internal', read }];
}

/** Two transactions read the same version, and both then wrote the key. */
function lostUpdates(type: DataType, { reads, writes }: Accesses): readonly Case[] {
  const writers = new Set([...writes.values()].map(({ by }) => by));
  const first = new Map<string, Read>();
  return reads
    .filter(({ by, own, previous }) => writers.has(by) && own.length === 0 && !previous)
    .flatMap((read): readonly Case[] => {
      const version = canonicalText(type.valuesOf(read));
      if (first.has(version)) return [{ name: 'lost-update', read, by: first.get(version)!.by }];
      first.set(version, read);
      return [];
    });
}

export function anomaliesOf(
  type: DataType,
  accesses: Accesses,
  history: readonly Judged[],
  forbidden: ReadonlySet<string>,
): readonly Finding[] {
  const [longest, other] = type.incompatible?.(accesses.reads) ?? [];
  const cases: readonly Case[] = [
    ...accesses.reads.flatMap((read) => casesOf(type, accesses, read, history)),
    ...lostUpdates(type, accesses),
    ...accesses.reads
      .filter((read) => !forbidden.has('internal') && read.own.length > 0 && type.valuesOf(read).length === 0)
      .map((read) => ({ name: 'own-write-missed', read }) as const),
    ...(longest && other
      ? [{ name: 'incompatible-order', read: other, other: longest.value, by: longest.by } as const]
      : []),
  ];
  return cases
    .filter(({ name }) => forbidden.has(name) || isStricter(name))
    .map(({ name, read, other: value, by }): Finding => {
      const reader = history[read.by]!;
      const args = { node: reader.node, key: accesses.key, value: shown(read.value), other: shown(value) };
      const operations = by === undefined ? [reader] : [history[by]!, reader];
      const finding: Finding = { key: `maelstrom.finding.${name}`, args, operations, valid: false };
      return isStricter(name) ? { ...finding, isStricter: true } : finding;
    });
}

/** Fewer reads that miss a write may be stale by chance. */
const MISSED_MIN = 20;

/** The weak models let every read be stale, so they pass a store that keeps nothing. */
export function findNothingKept(
  type: DataType,
  keys: readonly Accesses[],
  history: readonly Judged[],
): readonly Finding[] {
  const showsOthers = (read: Read): boolean =>
    type.valuesOf(read).some((value) => !read.own.some((own) => own === value));
  if (keys.some(({ reads }) => reads.some(showsOthers))) return [];
  const missed = keys.flatMap(({ reads, writes }) => {
    const writers = [...writes.values()].map(({ by }) => history[by]!).filter(({ outcome }) => outcome === 'ok');
    return reads.flatMap(({ by, own }) => {
      const reader = history[by]!;
      const isBefore = ({ node, returned }: Judged): boolean =>
        node === reader.node && returned!.event < reader.invoked.event;
      const writer = own.length === 0 && writers.find(isBefore);
      return writer ? [[writer, reader]] : [];
    });
  });
  if (missed.length < MISSED_MIN) return [];
  const args = { count: missed.length };
  return [{ key: 'maelstrom.finding.nothing-kept', args, operations: missed[0]!, valid: false, isStricter: true }];
}
