// Wherever the page offers one more node, that node takes part, and no rule is broken.
import { describe, expect, test } from 'vitest';
import { Kernel } from '../../../workers/core/kernel/kernel.ts';
import type { NetworkChange } from '../../../workers/core/model/intervention.ts';
import { memberChangesIn } from '../../../workers/core/model/members.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { testedScenarios } from '../../../workers/dev/testing/scenarios.ts';
import { actions, setupOf } from '../../../workers/dev/testing/small.ts';
import { drawn } from '../../../workers/io/scenarios/drawn.ts';
import { shortFormOf } from '../../../workers/io/scenarios/short/describe.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { appearanceOf, loadAppearances } from '../../base/protocols/appearance.ts';
import { withInstance } from '../../../workers/service/contract.ts';
import { completeChanges, findServer, membershipOf } from '../../../workers/io/members/membership.ts';

const EVENTS_MAX = 20_000;

await loadAppearances(registry.map(({ protocol }) => protocol.name));

/** What each node has done, and what has gone wrong. */
function run(scenario: Scenario, until = 2 * scenario.horizon) {
  const kernel = new Kernel(setupOf(scenario, registry));
  const deeds = new Map<NodeId | null, Set<string>>();
  for (let event = kernel.step(until); event && event.event < EVENTS_MAX; event = kernel.step(until)) {
    const { node, process, input } = event;
    const own = deeds.get(node) ?? new Set();
    deeds.set(node, own);
    if (input.kind === 'receive') own.add(`${process} receives`);
    if (input.kind !== 'start') continue;
    const { presenter } = registry.find(({ protocol }) => protocol.name === process)!;
    own.add(`${process} starts as ${presenter.project(kernel.worldView.state(node!, process!)!).glyph}`);
  }
  const { world, worldView, folds, halt } = kernel;
  folds.chartReading(world, worldView);
  const faults = [...world.violations.map(({ invariant }) => invariant), ...(halt ? [JSON.stringify(halt)] : [])];
  return { deedsOf: (node: NodeId) => [...(deeds.get(node) ?? [])], faults, time: world.time, nodes: worldView.nodes };
}

const isSystem = ({ source }: Scenario): boolean => source?.document['parts'] !== undefined;

/** The node that the button copies, and the last of each other kind that can be copied. */
function listOffers(scenario: Scenario) {
  const all = scenario.topology.nodes.map((node) => ({
    node,
    ...membershipOf(node.id, { ...scenario, appearanceOf }),
  }));
  const server = findServer({ ...scenario, appearanceOf }, scenario.topology.nodes);
  const ranked = [...all, ...all.filter(({ node }) => node === server)];
  const chosen = all.filter((each) => each.joins && each === ranked.findLast(({ kind }) => kind === each.kind));
  return chosen.map((each) => ({
    ...each,
    id: scenario.id,
    scenario,
    count: all.filter(({ kind }) => kind === each.kind).length,
  }));
}

describe.each(testedScenarios.filter((each) => !isSystem(each)).flatMap(listOffers))('$id: $node.id', (offer) => {
  const { scenario, node, joins, kind, count } = offer;
  let usual: ReturnType<typeof run> | undefined;

  function runWith(changes: readonly NetworkChange[]) {
    usual ??= run(scenario);
    const action = { kind: 'redraw', changes } as const;
    const interventions = [...scenario.interventions, ...actions([Math.floor(usual.time / 20) + 1, action])];
    const changed = run(joins === 'restart' ? drawn(scenario, action, registry) : { ...scenario, interventions });
    expect(changed.faults.filter((fault) => !usual!.faults.includes(fault))).toEqual([]);
    return changed;
  }

  test('a copy starts as the same kind, and hears from the others', () => {
    const changes = completeChanges(
      [{ kind: 'add-node', node, like: node.id }],
      { ...scenario, appearanceOf },
      scenario.topology,
    );
    const deeds = runWith(changes).deedsOf(changes.flatMap(memberChangesIn)[0]!.copy!.id);
    // Clients talk only to the leader of a store, and probes have one destination.
    const optional = ['kv receives', 'consul receives', 'probe receives'];
    // A new Kafka broker follows the controller's log, but has no partition, and clients ask any one broker.
    if (deeds.includes('raft receives')) optional.push('kafka receives');
    expect(usual!.deedsOf(node.id).filter((deed) => !deeds.includes(deed) && !optional.includes(deed))).toEqual([]);
  });

  if (count === 1 || joins === 'by-itself' || kind.offersWork) return;
  test('it leaves', () => {
    expect(runWith([{ kind: 'remove-node', node: node.id, leaves: true }]).nodes).not.toContain(node.id);
  });
});

test.each(testedScenarios.filter(isSystem))('$id: each part takes one more instance', (scenario) => {
  const form = shortFormOf(scenario, registry);
  const parts = Object.keys(form.document['parts']!).filter((part) => withInstance(form, part, 1));
  const { document } = parts.reduce((before, part) => ({ ...before, document: withInstance(before, part, 1)! }), form);
  const grown = drawn(scenario, { kind: 'source', source: { document } }, registry);
  const { instances } = shortFormOf(grown, registry);
  const count = (all: typeof instances, name: string): number => all.filter(({ part }) => part === name).length;
  expect(parts.filter((part) => count(instances, part) <= count(form.instances, part))).toEqual([]);
  expect(run(grown, grown.horizon / 5).faults).toEqual([]);
});

test('a router that is added to a search does not search a second time', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'routing-textbook')!;
  expect(findServer({ ...scenario, appearanceOf }, scenario.topology.nodes)?.id).toBe('x');
});
