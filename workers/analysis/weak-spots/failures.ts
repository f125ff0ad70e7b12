/** Lists the single failures of a settled run. One node or link represents each group of equivalent ones. */
import { leadersOf } from '../../core/kernel/world-view.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { LinkRecord, NodeRecord, ProcessRecord } from '../../core/kernel/world.ts';
import type { SingleFault } from '../../core/model/fault.ts';
import { objectIn } from '../../core/util/json.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeSpec } from '../../core/model/topology.ts';
import { sum } from '../../core/util/list.ts';
import { lookUp } from '../../core/util/names.ts';
import { findPartNode } from '../../io/scenarios/short/part-nodes.ts';
import { viewsOf } from '../runs/facts.ts';
import { groupLinks, groupNodes, isBroker, joinZones, packetsOf, type Equivalents } from './equivalents.ts';
import { answerWithErrors, listPartFailures, type Actions } from './system/faults.ts';
import { findPart, type UnownedFailure } from './system/owners.ts';

export type Listed = Actions & { readonly failure: UnownedFailure };

export const SLOW_FACTOR = 10;

const nameOf = ({ name, label }: NodeSpec): string => name ?? label;

function offersWork({ world }: Kernel, node: NodeRecord): boolean {
  const kind = viewsOf(world, node).at(-1)?.glyph ?? '';
  return node.processes.some((index) => lookUp(world.processes[index]!.entry.presenter.nodes ?? {}, kind)?.offersWork);
}

/** Whether a node is never failed: the loss of a client, or of an end of a probe stream, says nothing of the design. */
export function isExempt(kernel: Kernel, node: NodeRecord): boolean {
  const saysSo = ({ entry, config }: ProcessRecord) =>
    entry.trials?.isExempt?.(objectIn(config), node.spec.id, kernel.setup.scenario);
  return offersWork(kernel, node) || node.processes.some((index) => saysSo(kernel.world.processes[index]!));
}

/** @returns null for a node without work */
function slowDown({ world }: Kernel, { processes, spec: { id: node } }: NodeRecord): Actions | null {
  const top = world.processes[processes.at(-1) ?? -1];
  const [slow, usual] = [SLOW_FACTOR, 1].map((factor) =>
    top?.entry.trials?.slowDown?.(objectIn(top.config), node, factor),
  );
  if (!top || !slow || !usual) return null;
  const action = { kind: 'configure', node, process: top.name } as const;
  return { fail: [{ ...action, set: slow }], repair: [{ ...action, set: usual }] };
}

/** The packets so far on the links of a failure's target, and of its equivalents in the same place. */
export function countPacketsAt({ world, setup }: Kernel, { kind, target, alike }: UnownedFailure): number {
  const specsOf = ({ ends }: LinkRecord): NodeSpec[] => ends.map((end) => world.nodes[end]!.spec);
  const nameOfEnd = ({ id, region }: NodeSpec) =>
    kind === 'part' ? findPart(setup.scenario, id) : kind === 'region' ? region : id;
  const targetsOf = (link: LinkRecord) =>
    kind === 'link'
      ? [{ name: link.spec.id, place: String(specsOf(link).map(({ region }) => region)) }]
      : specsOf(link).map((end) => ({ name: nameOfEnd(end), place: end.region }));
  const own = world.links.flatMap(targetsOf).find(({ name }) => name === target);
  const isCounted = (link: LinkRecord): boolean =>
    targetsOf(link).some(({ name, place }) => name === target || (alike.includes(name!) && place === own?.place));
  return sum(world.links.filter(isCounted).map(packetsOf));
}

function actionsOnNode(kernel: Kernel, record: NodeRecord, fault: SingleFault, duration: Nanoseconds): Actions | null {
  const node = record.spec.id;
  if (fault === 'crash') return { fail: [{ kind: 'crash', node }], repair: [{ kind: 'restart', node }] };
  if (fault === 'pause') return { fail: [{ kind: 'pause', node, for: duration }], repair: [] };
  if (fault === 'errors') return answerWithErrors(kernel.worldView, node);
  return fault === 'slow' ? slowDown(kernel, record) : null;
}

function listNodeFailures(
  kernel: Kernel,
  { id, items: [node, ...others] }: Equivalents<NodeRecord>,
  faults: readonly SingleFault[],
  duration: Nanoseconds,
): Listed[] {
  const { spec } = node!;
  // Among brokers, "leader" would be taken for the leader of a partition.
  const kind = !isBroker(kernel, node!) && leadersOf(kernel.world).includes(spec.id) ? 'leader' : 'node';
  const alike = others.map((other) => other.spec.id);
  return faults.flatMap((fault) => {
    const actions = actionsOnNode(kernel, node!, fault, duration);
    const failure = { id: `${fault} ${id}`, fault, kind, target: spec.id, name: nameOf(spec), alike } as const;
    return actions ? { failure, ...actions } : [];
  });
}

const isIntact = (link: LinkRecord): boolean => !link.removed && link.cut.every((cut) => cut === null);

function cutOf({ world }: Kernel, { id, items: [first, ...others] }: Equivalents<LinkRecord>): Listed {
  const link = first!.spec.id;
  const name = first!.ends.map((end) => nameOf(world.nodes[end]!.spec)).join('–');
  const alike = others.map(({ spec }) => spec.id);
  return {
    failure: { id: `cut ${id}`, fault: 'cut', kind: 'link', target: link, name, alike },
    fail: [{ kind: 'cut', link, position: 0.5 }],
    repair: [{ kind: 'restore', link }],
  };
}

function failureOfRegion(id: string, fault: SingleFault, region: string): UnownedFailure {
  return { id, fault, kind: 'region', target: region, name: region, alike: [] };
}

/** A region is lost when all its nodes crash, apart from its clients. */
function listRegionLosses(nodes: readonly NodeRecord[]): Listed[] {
  const regions = new Set(nodes.flatMap(({ spec }) => spec.region ?? []));
  return [...regions].map((region) => {
    const ids = nodes.flatMap(({ spec }) => (spec.region === region ? spec.id : []));
    return {
      failure: failureOfRegion(`region ${region}`, 'crash', region),
      fail: ids.map((node) => ({ kind: 'crash', node })),
      repair: ids.map((node) => ({ kind: 'restart', node })),
    };
  });
}

/** One failure for each distinct border of a region: its links are cut, apart from those of clients. */
function listPartitions(kernel: Kernel): Listed[] {
  const { nodes, links: all } = kernel.world;
  const inner = all.filter((link) => isIntact(link) && !link.ends.some((end) => offersWork(kernel, nodes[end]!)));
  const borders = new Map<string, Listed>();
  for (const region of new Set(nodes.flatMap(({ spec }) => spec.region ?? []))) {
    const crosses = ({ ends }: LinkRecord) => ends.filter((end) => nodes[end]!.spec.region === region).length === 1;
    const links = inner.filter(crosses).map(({ spec }) => spec.id);
    if (links.length === 0 || borders.has(links.join())) continue;
    borders.set(links.join(), {
      failure: failureOfRegion(`partition ${region}`, 'partition', region),
      fail: [{ kind: 'partition', cuts: links.map((link) => ({ link })) }],
      repair: [{ kind: 'heal', links }],
    });
  }
  return [...borders.values()];
}

export function listFailures(kernel: Kernel, faults: readonly SingleFault[], duration: Nanoseconds): Listed[] {
  const running = kernel.world.nodes.filter(({ up, removed, isPaused }) => up && !removed && !isPaused);
  // A control plane is the model's stand-in for an orchestrator, and no node of the design.
  const written = running.filter(({ spec }) => !findPartNode(spec.id, kernel.setup.scenario)?.isControlPlane);
  const groups = joinZones(kernel, groupNodes(kernel, written));
  const links = faults.includes('cut') ? kernel.world.links.filter(isIntact) : [];
  const isTried = (node: NodeRecord): boolean => !isExempt(kernel, node);
  return [
    ...groups
      .filter(({ items }) => isTried(items[0]!))
      .flatMap((equivalents) => listNodeFailures(kernel, equivalents, faults, duration)),
    ...(faults.includes('crash') ? listRegionLosses(running.filter(isTried)) : []),
    ...groupLinks(kernel, links, groups).map((equivalents) => cutOf(kernel, equivalents)),
    ...(faults.includes('partition') ? listPartitions(kernel) : []),
    ...listPartFailures(kernel.worldView, faults, duration),
  ];
}
