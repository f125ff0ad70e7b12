/** Turns a scenario's `failures` into classes of equivalent targets, and plans them as weak spots are planned. */
import type { AvailabilityPlan, FailingTarget, FailureClass } from '../../core/contract/availability.ts';
import type { FailureTrial } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { SingleFault } from '../../core/model/fault.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import {
  itemsUnder,
  listStatedFailures,
  nameTarget,
  readPeriod,
  type StatedFailure,
} from '../../core/model/stated-failures.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { objectIn, type JsonObject } from '../../core/util/json.ts';
import { grouped } from '../../core/util/list.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { findPartNode } from '../../io/scenarios/short/part-nodes.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { fileError } from '../../io/text/file-error.ts';
import { listBackups } from '../../protocols/systems/parts/backups.ts';
import { numberOf, type Part } from '../../protocols/systems/parts/part.ts';
import { countBacklogMax, listTimers } from '../../protocols/systems/parts/reactions.ts';
import type { Runnable } from '../runs/run.ts';
import { groupNodes, isBroker } from '../weak-spots/equivalents.ts';
import { isExempt, type Listed } from '../weak-spots/failures.ts';
import { listFailedParts } from '../weak-spots/lengths.ts';
import { planTrials } from '../weak-spots/plan.ts';
import type { UnownedFailure } from '../weak-spots/system/owners.ts';

type Draft = Pick<FailureClass, 'stated' | 'targets' | 'region' | 'updated'> & { readonly failure: UnownedFailure };
type Found = Omit<Draft, 'stated' | 'failure'> & Pick<UnownedFailure, 'fault' | 'kind' | 'target'>;

/** Later than the events that set a scenario up. */
const START = SECOND;

/** The interventions that `events` would make of a failure. */
function expandEvent({ scenario, registry }: Runnable, event: JsonObject, isRepaired: boolean) {
  const { document } = scenario.source!;
  // A repair returns to the values that these have set.
  const setUp = itemsUnder(document, 'events').filter((each) => readPeriod(objectIn(each)['at']) === null);
  const events = [...setUp, { ...event, at: '1s', ...(isRepaired && { for: '1s' }) }];
  const { interventions } = expandShort({ ...document, events, failures: [] }, registry).scenario;
  const byTime = grouped(
    interventions.filter(({ at }) => at.time >= START),
    ({ at }) => at.time - START,
  );
  return [...byTime].map(([after, some]) => [after, some.map((each) => each.do)] as const).sort(([a], [b]) => a - b);
}

/** The nodes of one name crash, stop or hang: those of a region together, and any others each by itself. */
function findNodeFailures(subject: Runnable, kernel: Kernel, { fault: kind, event }: StatedFailure, name: string) {
  const actions = expandEvent(subject, { ...event, [kind]: name }, false).flatMap(([, some]) => some);
  const actionOf = new Map(actions.flatMap((action) => ('node' in action ? [[action.node, action]] : [])));
  const isRegion = kernel.world.nodes.some(({ spec }) => spec.region === name);
  const nodes = kernel.world.nodes.filter((node) => {
    const { isControlPlane, isMonitor } = findPartNode(node.spec.id, subject.scenario) ?? {};
    const isMeant = node.spec.id === name || (isRegion ? !isExempt(kernel, node) : !isControlPlane && !isMonitor);
    return actionOf.has(node.spec.id) && node.up && !node.removed && isMeant;
  });
  const targetOf = (target: string, some: typeof nodes): FailingTarget => ({
    name: target,
    stages: [[0, some.map(({ spec }) => actionOf.get(spec.id)!)]],
    repair: some.map(({ spec }): Intervention => ({ kind: kind === 'pause' ? 'resume' : 'restart', node: spec.id })),
  });
  const fault = kind === 'pause' ? kind : 'crash';
  if (isRegion) {
    return [{ fault, kind: 'region', target: name, region: name, targets: [targetOf(name, nodes)] } as const];
  }
  // Which brokers share a partition does not show in their traffic.
  const equals = groupNodes(kernel, nodes).flatMap(({ items }) =>
    isBroker(kernel, items[0]!) ? items.map((node) => [node]) : [items],
  );
  return equals.map((some): Found => {
    const { id: target, region = null } = some[0]!.spec;
    return { fault, kind: 'node', target, region, targets: some.map((node) => targetOf(node.spec.id, [node])) };
  });
}

/** Which failure of weak spots is nearest to a changed setting, link or border. */
function findNearest(kernel: Kernel, { fault, event, target }: StatedFailure, [first]: readonly Intervention[]) {
  const set = objectIn(event['set']);
  const nearest = (as: SingleFault, kind: Found['kind'], name: string) => ({ fault: as, kind, target: name });
  if (first && 'link' in first && typeof first.link === 'string') return nearest('cut', 'link', first.link);
  if (fault === 'configure') {
    const node = (first && 'node' in first && typeof first.node === 'string' && first.node) || target;
    return nearest('errors' in set ? 'errors' : 'rate' in set ? 'burst' : 'slow', 'node', node);
  }
  const isRegion = kernel.world.nodes.some(({ spec }) => spec.region === target);
  return isRegion ? nearest('partition', 'region', target) : nearest('pause', 'part', target);
}

function findClasses(subject: Runnable, kernel: Kernel, stated: StatedFailure): readonly Found[] {
  const { fault, event, target, forS } = stated;
  const names = itemsUnder(event, fault).map((name) => nameTarget(name, ''));
  if (['crash', 'stop', 'pause'].includes(fault)) {
    return names.flatMap((name) => findNodeFailures(subject, kernel, stated, name));
  }
  if (forS === null) {
    return names.map((name) => {
      const targets = [{ name, stages: expandEvent(subject, { ...event, [fault]: name }, false), repair: [] }];
      return { fault: 'deploy', kind: 'part', target: name, region: null, targets };
    });
  }
  const [fail = [], repair = []] = expandEvent(subject, event, true).map(([, actions]) => actions);
  const targets = [{ name: `${fault} ${target}`, stages: [[0, fail] as const], repair }];
  return [{ ...findNearest(kernel, stated, fail), region: null, targets }];
}

function listDrafts(subject: Runnable, kernel: Kernel): Draft[] {
  return listStatedFailures(subject.scenario.source?.document).flatMap((each, stated) =>
    findClasses(subject, kernel, each).map(({ targets, region, ...failure }) => {
      const alike = targets.slice(1).map(({ name }) => name);
      const id = `${JSON.stringify(each.event)} ${failure.target}`;
      const updated = each.fault === 'rolling-update' && { updated: failure.target };
      return { stated, targets, region, ...updated, failure: { ...failure, id, name: failure.target, alike } };
    }),
  );
}

function completed(
  subject: Runnable,
  draft: Draft,
  { failure, duration }: FailureTrial,
  parts: readonly Part[],
): FailureClass {
  const failed = listFailedParts(subject, parts, failure);
  const backups = failed.flatMap((part) => listBackups(parts, part));
  const caches = backups.filter(({ is }) => is === 'cache');
  const toSeconds = (times: readonly Nanoseconds[]) => [...new Set(times.map((time) => Math.ceil(time / SECOND)))];
  return {
    ...draft,
    failure,
    backups: [...failed, ...backups].map(({ name }) => name),
    reactedS: Math.ceil(duration / SECOND),
    timersS: toSeconds(listTimers(parts, failed, failure.fault).filter((time) => time >= duration)),
    ttlsS: toSeconds(caches.map((cache) => numberOf(cache, 'ttl')).filter((time) => time >= duration)),
    backlogMax: countBacklogMax(parts, failed),
  };
}

/** @throws InputError for a scenario without `failures` or without ongoing requests, and where its run halts */
export function planAvailability(subject: Runnable): AvailabilityPlan {
  const { scenario, registry } = subject;
  const expansion = expansionOf(scenario, registry);
  if (!expansion || listStatedFailures(scenario.source?.document).length === 0) {
    const node = expansion?.parts.find(({ is }) => is !== 'clients')?.name ?? scenario.topology.nodes[0]?.id ?? 'api';
    throw fileError('availability.no-failures', { example: `failures: [{ crash: ${node}, every: 30d, for: 1h }]` });
  }
  let drafts: readonly Draft[] | undefined;
  const list = (kernel: Kernel): Listed[] =>
    (drafts ??= listDrafts(subject, kernel)).map(({ failure }) => ({ failure, fail: [], repair: [] }));
  const { terms, trials, atStart } = planTrials(subject, { faults: [] }, list);
  if (terms.baseline.unit === 'time') throw fileError('availability.no-requests');
  return {
    terms,
    atStart,
    classes: trials.map((trial, at) => completed(subject, drafts![at]!, trial, expansion.parts)),
  };
}
