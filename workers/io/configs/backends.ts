/** The groups of servers of a proxy, each as clients, a balancer and a service. */
import { defaultsOf, validateSetting } from '../../core/model/setting.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { partKinds } from '../../protocols/systems/parts/kinds.ts';
import { writtenValue } from '../scenarios/short/values.ts';
import { fileError } from '../text/file-error.ts';
import { freeName, type Imported, type Omission } from './imported.ts';

/** A setting of the balancer part, with the name that the file has for it. Null: the value could not be read. */
export type Mapped = readonly [setting: string, value: Json, written: string];

/** A server that is `draining` stays in the list, where hashes count it, and gets no requests. */
export type Server = { readonly weight: number; readonly role: 'primary' | 'backup' | 'draining' };

export type Backend = {
  readonly name: string;
  readonly like: 'nginx' | 'haproxy';
  readonly servers: readonly Server[];
  readonly settings: readonly Mapped[];
};

const BACKENDS_MAX = 12;
const SERVERS_MAX = 100;
/** Requests a second at which the server with the highest weight is half busy: 4 workers, 50 ms a request. */
const RATE_OF_SERVER = 40;
/** Keeps the run of a large group short. */
const RATE_MAX = 1000;

const unitSizes: { readonly [unit: string]: Nanoseconds } = {
  us: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 6e10,
  h: 3.6e12,
  d: 8.64e13,
};

/** A time as both proxies write it: `500ms`, `1m30s`. Null for any other text. */
export function proxyTime(text: string | undefined, usualUnit: 's' | 'ms'): Nanoseconds | null {
  if (text === undefined || !/^(\d{1,10}(us|ms|s|m|h|d)){0,4}\d{0,10}$/.test(text) || text === '') return null;
  const parts = [...text.matchAll(/(\d+)([a-z]*)/g)];
  return parts.reduce((sum, [, digits, unit]) => sum + Number(digits) * unitSizes[unit || usualUnit]!, 0);
}

/** The value that all servers agree on; null where they differ, because a balancer has one for all. */
export function common(values: readonly (number | null)[]): number | null {
  return values.every((value) => value === values[0]) ? (values[0] ?? null) : null;
}

/** A list with each server's value, or with one where they agree; null if any could not be read. */
export function perServer(values: readonly (number | null)[]): readonly number[] | null {
  if (!values.every((value) => value !== null)) return null;
  return common(values) === null ? values : values.slice(0, 1);
}

export function serverLimits(limits: readonly (number | null)[], written: string): Mapped {
  return common(limits) === null ? ['serverLimits', perServer(limits), written] : ['requestsMax', limits[0]!, written];
}

/** The policy, and the other settings that differ from the proxy's defaults. */
export function balancerSettings({ name, like, settings }: Omit<Backend, 'servers'>, leftOut: Omission[]): JsonObject {
  const declared = partKinds.balancer.settings;
  const defaults = defaultsOf(declared, { like });
  const entries = settings.flatMap(([key, value, written]) => {
    const setting = declared[key]!;
    if (value === null || validateSetting(setting, value, key, null)) {
      leftOut.push({ name: written, owner: name });
      return [];
    }
    return key !== 'policy' && isSameJson(value, defaults[key])
      ? []
      : [[key, writtenValue(setting, value, key)] as const];
  });
  return { like, ...Object.fromEntries(entries) };
}

function serverSettings({ like, servers }: Backend, service: string): JsonObject {
  const weights = servers.map(({ weight }) => weight);
  // For nginx equal weights matter too: a heavier server takes longer to recover from a failure.
  const usual = like === 'nginx' ? 1 : weights[0];
  const named = (wanted: Server['role']): readonly string[] =>
    servers.flatMap(({ role }, at) => (role === wanted ? [servers.length > 1 ? `${service}-${at + 1}` : service] : []));
  const [backups, draining] = [named('backup'), named('draining')];
  return {
    ...(weights.some((weight) => weight !== usual) && { weights }),
    ...(backups.length > 0 && { backups }),
    ...(draining.length > 0 && { draining }),
  };
}

function rateFor(servers: readonly Server[]): number {
  const weights = servers.flatMap(({ weight, role }) => (role === 'primary' ? [weight] : []));
  const busy = weights.length === 0 ? 1 : weights.reduce((sum, weight) => sum + weight) / Math.max(...weights);
  return Math.min(RATE_MAX, Math.round(RATE_OF_SERVER * busy));
}

/** @param block the proxy's term for a group of servers */
export function importBackends(all: readonly Backend[], block: string, others: readonly Omission[]): Imported {
  const fits = ({ servers }: Backend): boolean =>
    servers.some(({ role }) => role !== 'draining') && servers.length <= SERVERS_MAX;
  const backends = all.filter(fits).slice(0, BACKENDS_MAX);
  if (backends.length === 0) throw fileError('config.no-servers', { block, maximum: SERVERS_MAX });
  const limits = [
    ...(all.filter(fits).length > BACKENDS_MAX ? [{ name: block, maximum: BACKENDS_MAX }] : []),
    ...(all.some(({ servers }) => servers.length > SERVERS_MAX) ? [{ name: 'server', maximum: SERVERS_MAX }] : []),
  ];
  const leftOut: Omission[] = all.flatMap((one) => (backends.includes(one) ? [] : { name: block, owner: one.name }));
  const taken = new Set<string>();
  const parts = backends.flatMap((backend) => {
    const { name, servers } = backend;
    const prefix = backends.length > 1 ? `${name}-` : '';
    const [service, users, balancer] = [name, `${prefix}users`, `${prefix}lb`].map((each) => freeName(each, taken));
    const settings = { ...balancerSettings(backend, leftOut), ...serverSettings(backend, service!) };
    return [
      [users, { is: 'clients', rate: `${rateFor(servers)}/s`, calls: balancer }],
      [balancer, { is: 'balancer', ...settings, calls: service }],
      [service, { is: 'service', count: servers.length, workers: 4, work: '50ms' }],
    ];
  });
  return { document: { parts: Object.fromEntries(parts), until: '20s' }, leftOut: [...leftOut, ...others, ...limits] };
}
