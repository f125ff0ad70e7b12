/** Plays a scenario in Netsplit, and words its notes as the lines of Client.java. */
import { drawBelow, nameWords, Purpose, seedKey } from '../../../core/kernel/draws.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import { inOrder, type AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { LinkDirection } from '../../../core/model/topology.ts';
import { at } from '../../testing/run.ts';
import { runBare } from '../run.ts';
import type { ClientEvent } from './figures.ts';
import { configAt } from './properties.ts';
import { startsLate, type PlayedCase } from './cluster.ts';

/** A crash at 0 only keeps a client from starting, and stays. */
const postponed = (action: AddressedIntervention, by: Nanoseconds): AddressedIntervention =>
  action.at.time === 0 ? action : { ...action, at: { ...action.at, time: action.at.time + by } };

/** Real consumers take up to 0.3 s to start, and so join in any order. */
const startOf = (node: string, seed: number): Nanoseconds =>
  drawBelow(seedKey(seed), nameWords(node), 0, Purpose.process, 300) * MILLISECOND;

/** As in the lab, the clients begin when the cluster has run for a while, and a server needs time to start. */
function delayed(scenario: Scenario, durations: PlayedCase['durations'], lead: Nanoseconds): Scenario {
  const { producers, consumers } = configAt(scenario);
  const coming = [...producers, ...consumers]
    .filter((node) => !startsLate(scenario, node))
    .flatMap((node, order) => [
      at(0, { kind: 'crash', node }, order + 1),
      at(lead + (consumers.includes(node) ? startOf(node, scenario.seed) : 0), { kind: 'restart', node }, order),
    ]);
  const startUpOf = ({ id, do: action }: AddressedIntervention): Nanoseconds =>
    action.kind === 'crash' ? 0 : (durations[id] ?? 0) * MILLISECOND;
  const later = scenario.interventions.map((each) => postponed(each, lead + startUpOf(each)));
  return { ...scenario, interventions: inOrder([...coming, ...later]), horizon: scenario.horizon + lead };
}

const exceptions: { readonly [error: string]: string } = {
  FENCED_INSTANCE_ID: 'FencedInstanceIdException',
  UNKNOWN_MEMBER_ID: 'UnknownMemberIdException',
  UNRELEASED_INSTANCE_ID: 'UnreleasedInstanceIdException',
};

type Line = readonly [ClientEvent['kind'], ...unknown[]];

/** What a client must remember to word its notes: the partition of each record, and those that it reads. */
type Memory = { readonly partitions: Map<unknown, string | undefined>; owned: readonly string[] };

function lineOf(key: string, args: NoteArgs, memory: Memory): Line | null {
  const { number } = args;
  switch (key) {
    case 'broker.publish':
      memory.partitions.set(number, (args['to'] as string).split('-').at(-1));
      return ['publish', number];
    case 'broker.send':
    case 'broker.confirm':
      return ['confirm', number, memory.partitions.get(number), args['offset'] ?? -1];
    case 'broker.lose':
      if (args['form'] !== 'abandoned' || !memory.partitions.has(number)) return null;
      memory.partitions.delete(number);
      return ['give-up', number];
    case 'broker.handle':
      return ['handle', args['causeNumber'] ?? number];
    case 'kafka.assigned':
      memory.owned = args['partitions'] as string[];
      return ['own', ...memory.owned];
    case 'kafka.revoke':
      memory.owned = memory.owned.filter((partition) => !(args['partitions'] as string[]).includes(partition));
      return ['own', ...memory.owned];
    case 'kafka.failed':
      return ['error', exceptions[args['error'] as string]];
    case 'kafka.shut-out':
      return ['error', 'ProducerFencedException'];
    default:
      return null;
  }
}

function seenBy(node: string, scenario: Scenario, events: readonly TapeEvent[]): ClientEvent[] {
  const memory: Memory = { partitions: new Map(), owned: [] };
  const seen = scenario.interventions
    .filter(({ do: action }) => action.kind === 'crash' && action.node === node)
    .map((crash): ClientEvent => ({ at: crash.at.time, node, kind: 'own', words: [] }));
  for (const { time, effects } of events.filter((event) => event.node === node)) {
    for (const effect of effects) {
      const line = effect.kind === 'note' && lineOf(effect.key, effect.args, memory);
      if (line) seen.push({ at: time, node, kind: line[0], words: line.slice(1).map(String) });
    }
  }
  return seen;
}

/** On a machine that all nodes share, each hop waits for the processor. */
function underLoad(scenario: Scenario, seed: number): Scenario {
  if (scenario.interventions.length === 0) return scenario;
  const hop = ((seed - 1) % 3) * 3 * MILLISECOND;
  const slowed = (direction: LinkDirection): LinkDirection => ({ ...direction, latency: direction.latency + hop });
  const links = scenario.topology.links.map((link) => {
    const [there, back] = link.directions;
    return { ...link, directions: [slowed(there), slowed(back)] as const };
  });
  return { ...scenario, topology: { ...scenario.topology, links } };
}

/** Each `seed` also meets the brokers' periodic checks at another phase. */
export function playOnModel(scenario: Scenario, durations: PlayedCase['durations'], seed: number): ClientEvent[] {
  const longestPeriod = configAt(scenario)['replica.lag.time.max.ms'] / 2;
  const lead = (1000 + ((seed * 5730) % longestPeriod)) * MILLISECOND;
  return seenIn(delayed({ ...underLoad(scenario, seed), seed }, durations, lead), lead);
}

/** @param lead the time that counts as 0 */
export function seenIn(scenario: Scenario, lead = 0): ClientEvent[] {
  const { events } = runBare(scenario, scenario.horizon);
  const { producers, consumers } = configAt(scenario);
  return [...producers, ...consumers]
    .flatMap((node) => seenBy(node, scenario, events))
    .map((line) => ({ ...line, at: (line.at - lead) / MILLISECOND }))
    .sort((a, b) => a.at - b.at);
}
