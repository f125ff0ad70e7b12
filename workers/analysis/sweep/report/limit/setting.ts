/** The kinds of setting whose limit can be searched, by their names, and the values that one can take. */
import type { Parameter } from '../../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import { quantityOf, writeQuantity } from '../../../../core/model/units.ts';

/** Settings that stress the system as they rise, and those that relieve it. Others are searched both ways. */
export const LOAD = /(^|\.)(scale|load|rate|users|work(\.min|\.max)?|p[\d.]+|latency|jitter|loss|errors)$/;
export const CAPACITY = /(^|\.)(count(\.min|\.max)?|servers|workers|shards|brokers|partitions|size|bandwidth)$/;
export const COUNT = /(^|\.)(count(\.min|\.max)?|servers|workers|shards|brokers|partitions)$/;
/** The load on the busiest part is proportional to these. */
export const RATE = /(^|\.)(scale|load|rate)$/;
export const WORK = /(^|\.)work$/;

/** Whether a queue may grow with the setting, so that each run must show that the system keeps up. */
export const affectsCapacity = (name: string): boolean => [RATE, WORK, CAPACITY].some((names) => names.test(name));

export function labelValue(parameter: Parameter, value: number): string {
  const quantity = quantityOf(parameter, parameter.sets[0]?.config ?? parameter.name);
  return String(quantity ? writeQuantity(value, quantity) : value);
}

/** The nearest value that the setting can take, with at most three digits unless it is a count. */
export function roundValue({ type, minimum = 0, maximum = Infinity }: Parameter, value: number): number {
  const rounded = type === 'integer' ? Math.round(value) : Number(value.toPrecision(3));
  return Math.min(maximum, Math.max(minimum, type === 'duration' ? Math.round(rounded) : rounded));
}

/** A search multiplies, so it cannot start from 0. */
export function findFirstValue(parameter: Parameter): number {
  const { type, default: present } = parameter;
  return roundValue(parameter, Number(present) || (type === 'duration' ? MILLISECOND : type === 'integer' ? 1 : 0.01));
}
