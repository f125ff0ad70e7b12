/** The panel of a policy's state between choices, so that a reader can check the policy's arithmetic. */
import type { Json } from '../../../core/util/json.ts';
import type { NodeList, Field } from '../../../core/model/presentation/panel.ts';
import { policyOf } from '../policies/policies.ts';
import { decimal, inTurn } from '../policies/policy.ts';
import type { BalancerState } from './state.ts';

type Told = Pick<BalancerState, 'policy' | 'memory' | 'servers' | 'open' | 'eased'>;

/** The maximum number of servers that one field of the panel lists. */
const EXPLAINED_MAX = 16;

/** The fields of the round-robin policies' state that this panel shows. Hashing policies have a separate panel. */
type Memory = {
  readonly last?: number;
  readonly round?: number;
  /** For IPVS's policy, the weight threshold of the current round; for nginx's, each server's current weight. */
  readonly current?: number | readonly number[];
  readonly line?: readonly ({ readonly deadline: number } | null)[];
};

/** The number of upcoming choices that the panel shows. */
const NEXT_MAX = 8;

/** The servers that a round-robin policy chooses next if nothing changes; none during a slow start. */
function nextOf({ policy: id, memory, servers, open, eased }: Told): NodeList {
  if (!inTurn.includes(id) || eased.length > 0 || open.length === 0) return [];
  const policy = policyOf(id);
  const candidates = open.map((index) => servers[index]!);
  let state = memory;
  return Array.from({ length: NEXT_MAX }, (_item, request) => {
    const choice = policy.pick(
      state,
      candidates,
      { client: '', request, attempt: 1, key: '', now: 0, pool: { all: servers, open: candidates, avoided: -1 } },
      () => 0,
      NO_SETTINGS,
    );
    state = choice.state;
    return { node: servers[choice.server]!.server };
  });
}

/** Dummy settings for calling a round-robin policy, which requires the argument but never reads it. */
const NO_SETTINGS = { choices: 1, tableSize: 2, virtualNodes: 1, loadBound: 0, decay: 1 };

export function memoryFields(state: Told): readonly Field[] {
  const { memory, servers } = state;
  const next = nextOf(state);
  const { last = -1, round, current, line } = (memory ?? {}) as Memory & Json;
  const listed = (values: readonly (number | null)[]): NodeList =>
    values
      .slice(0, EXPLAINED_MAX)
      .flatMap((value, index) =>
        value === null ? [] : [{ node: servers[index]!.server, value: Number(decimal(value)) }],
      );
  return [
    ...(servers[last] ? [{ name: 'balance.field.last', value: '', nodes: [{ node: servers[last].server }] }] : []),
    ...(round === undefined ? [] : [{ name: 'balance.field.round', value: String(round) }]),
    ...(typeof current === 'number' ? [{ name: 'balance.field.turn-weight', value: decimal(current) }] : []),
    ...(typeof current === 'object'
      ? [{ name: 'balance.field.current-weights', value: '', nodes: listed(current) }]
      : []),
    ...(line === undefined
      ? []
      : [{ name: 'balance.field.deadlines', value: '', nodes: listed(line.map((due) => due && due.deadline)) }]),
    ...(next.length === 0 ? [] : [{ name: 'balance.field.next', value: '', nodes: next }]),
  ];
}
