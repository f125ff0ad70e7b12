/** A drawing of an architecture becomes a system of parts. */
import type { JsonObject } from '../../core/util/json.ts';
import { grouped } from '../../core/util/list.ts';
import { nameInRegion } from '../../core/util/names.ts';
import { CLIENTS, findCountMax, reachedFrom } from '../configs/containers.ts';
import { freeName, limitTo, type Imported, type Omission } from '../configs/imported.ts';
import { findProxyIn, stemOf } from '../configs/roles.ts';
import type { Drawing } from '../graphs/drawing.ts';
import { PARTS_MAX } from '../scenarios/short/parts.ts';
import { fileError } from '../text/file-error.ts';
import { connectCalls, joinReplicas, listParts, measureDepths, settleClients, settleProxy } from './calls.ts';
import { connectMessages, isTopic, type Topic } from './messages.ts';
import { addPart, isBroker, isProgram, readLinks, type Link, type Part } from './parts.ts';
import { scaleForCards } from './positions.ts';

/** One way, between regions and between the zones of one. */
const LATENCY = { regions: '40ms', zones: '1ms' };

type System = {
  readonly parts: readonly Part[];
  readonly topics: readonly Topic[];
  /** The proxies that give each program behind them a share of the requests. */
  readonly routers: readonly Part[];
};

const isClients = ({ kind }: Part): boolean => kind === 'clients';

/** Clients for the programs that nothing calls and the topics that nobody writes, and a consumer for a broker without. */
function listMissing(parts: readonly Part[], topics: readonly Topic[]): readonly Part[] {
  const reached = new Set([...parts, ...topics].flatMap(({ needs }) => [...needs]));
  const entries = [...parts.filter(isProgram), ...topics].filter((part) => !reached.has(part));
  const sources = entries.map((entry) => {
    const isOnly = entries.length === 1 && !parts.some(isClients);
    const source = addPart(isTopic(entry) ? 'producer' : isOnly ? 'users' : `${entry.name}-users`, 'clients');
    source.needs.add(entry);
    return source;
  });
  const unread = [...grouped(topics, ({ broker }) => broker).values()].filter((own) =>
    own.every(({ needs }) => needs.size === 0),
  );
  const consumers = unread.map(([topic]) => {
    const consumer = addPart('consumer', 'service');
    topic!.needs.add(consumer);
    return consumer;
  });
  return [...sources, ...consumers];
}

function connect(links: readonly Link[], leftOut: Omission[]): System {
  settleClients(links);
  const depthOf = measureDepths(links);
  const isMessage = ({ from, to }: Link): boolean => isBroker(from) || isBroker(to);
  connectCalls(
    links.filter((link) => !isMessage(link)),
    depthOf,
    leftOut,
  );
  const drawn = listParts(links);
  const called = drawn.flatMap((part) => [...(isClients(part) ? [part] : []), ...part.needs]);
  const nearness = ({ from, to }: Link): number => depthOf(isBroker(from) ? to : from);
  const messages = links.filter(isMessage).sort((a, b) => nearness(a) - nearness(b));
  const topics = connectMessages(messages, reachedFrom(called), leftOut);
  const needed = new Set([...drawn, ...topics].flatMap(({ needs }) => [...needs]));
  const isUsed = (part: Part): boolean =>
    part.needs.size > 0 || needed.has(part) || topics.some(({ broker }) => broker === part);
  // The queues that have become topics of another broker are not lost.
  leftOut.push(
    ...drawn.flatMap((part) => (isUsed(part) || (isBroker(part) && topics.length > 0) ? [] : { name: part.name })),
  );
  const used = drawn.filter(isUsed);
  const parts = [...used, ...listMissing(used, topics)].sort((a, b) => Number(isClients(b)) - Number(isClients(a)));
  return { parts, topics, routers: parts.filter(settleProxy) };
}

function listed(key: string, names: readonly string[]): JsonObject {
  const distinct = [...new Set(names)];
  return distinct.length === 0 ? {} : { [key]: distinct.length === 1 ? distinct[0]! : distinct };
}

const shareOf = (count: number): number => Number((1 / count).toFixed(3));

function writeArrows(part: Part, { parts, topics, routers }: System): JsonObject {
  const endOf = ({ broker, name }: Topic): string => (name === '' ? broker.name : `${broker.name}/${name}`);
  const called = [...part.needs].filter((other) => !isTopic(other));
  const read = topics.filter(({ needs }) => needs.has(part));
  const routes = called.filter(isProgram).length;
  const isReplica = (other: Part): boolean =>
    other !== part && stemOf(other) === stemOf(part) && read.some(({ needs }) => needs.has(other));
  return {
    ...listed(
      'calls',
      called.map(({ name }) => name),
    ),
    // Each request of clients goes to one of their targets.
    ...(isClients(part) &&
      called.length > 1 && { calls: Object.fromEntries(called.map(({ name }) => [name, shareOf(called.length)])) }),
    ...(routers.includes(part) && {
      work: '0s',
      callShares: called.map((one) => (isProgram(one) ? shareOf(routes) : 1)),
    }),
    ...listed('publishes', [...part.needs].filter(isTopic).map(endOf)),
    ...listed('consumes', read.map(endOf)),
    ...(read.length > 0 && stemOf(part) !== '' && parts.some(isReplica) && { group: stemOf(part) }),
  };
}

function writePart(part: Part, system: System, leftOut: Omission[]): JsonObject {
  const { name, kind, box } = part;
  const count = part.count && limitTo(findCountMax(kind), part.count, `${name}: count`, leftOut);
  const like = kind === 'balancer' && findProxyIn(box?.lines.join(' ') ?? '');
  return {
    ...(isClients(part) ? CLIENTS : { is: kind }),
    ...(like && { like }),
    ...(count && kind !== 'mqtt' && { [isBroker(part) ? 'brokers' : 'count']: count }),
    ...writeArrows(part, system),
  };
}

/** Zones count only where the drawing shows no more than one region. */
function placeInRegions(parts: readonly Part[], taken: Set<string>) {
  const all = parts.flatMap((part) => [part, ...part.replicas]).flatMap(({ regions }) => regions);
  const namesOf = (isZone: boolean) => [...new Set(all.flatMap((one) => (one.isZone === isZone ? one.name : [])))];
  const areZones = namesOf(false).length < 2 && namesOf(true).length > 0;
  // `us-east-1` keeps its number, which a part would take for that of an instance.
  const isFree = (name: string): boolean => /-\d+$/.test(name) && !taken.has(name.replace(/-\d+$/, ''));
  const names = new Map(namesOf(areZones).map((name) => [name, isFree(name) ? name : freeName(name, taken)]));
  const regionOf = ({ regions }: Part) =>
    names.get(regions.find(({ isZone }) => isZone === areZones)?.name ?? '') ?? [];
  return {
    regionsOf: (part: Part): readonly string[] => [...new Set([part, ...part.replicas].flatMap(regionOf))],
    links: names.size > 1 && { links: { between: { latency: areZones ? LATENCY.zones : LATENCY.regions } } },
  };
}

/** @throws InputError where no arrow joins two parts, or there are too many */
export function importDrawing(drawing: Drawing): Imported {
  const leftOut: Omission[] = (drawing.otherPages ?? []).map((name) => ({ name: `page “${name}”` }));
  const links = joinReplicas(readLinks(drawing, leftOut));
  const assertSize = (count: number): void => {
    if (count > PARTS_MAX) throw fileError('drawing.many-parts', { count, maximum: PARTS_MAX });
  };
  assertSize(listParts(links).length);
  const taken = new Set<string>();
  for (const part of listParts(links)) part.name = freeName(part.name, taken);
  const system = connect(links, leftOut);
  const { parts, routers } = system;
  if (parts.length === 0) throw fileError('drawing.no-system');
  assertSize(parts.length);
  for (const part of parts.filter(({ box }) => !box)) part.name = freeName(part.name, taken);
  const { regionsOf, links: between } = placeInRegions(parts, taken);
  const written = parts.map((part) => [
    part.name,
    { ...writePart(part, system, leftOut), ...listed('region', regionsOf(part)) },
  ]);
  const placed = parts.filter(({ box }) => box?.centre);
  const positions = scaleForCards(placed.map(({ box }) => box!.centre!)).map((position, at) => [
    nameInRegion(placed[at]!.name, regionsOf(placed[at]!)[0] ?? null),
    position,
  ]);
  const document = {
    parts: Object.fromEntries(written),
    ...between,
    until: '20s',
    ...(positions.length > 0 && { positions: Object.fromEntries(positions) }),
  };
  return { document, leftOut, drawn: true, proxies: routers.map(({ name }) => name) };
}
