/** Follows the calls from a client or consumer to a cache, to tell which requests would have filled it. */
import type { NodeId } from '../../../core/model/topology.ts';
import { keyOf } from '../../shared/folds/headline.ts';
import { listEndpoints, listSteps } from './endpoints.ts';
import type { Config, Target } from './state.ts';

/** The share of the requests that take a way, and what its calls override. */
type Way = { readonly share: number; readonly sets: Pick<Target, 'write' | 'keys' | 'skew'> };

/** Without this, the number of ways would multiply at each layer. */
function joinEqual(ways: readonly Way[]): Way[] {
  const joined = new Map<string, Way>();
  for (const { share, sets } of ways) {
    const key = `${sets.write} ${sets.keys} ${sets.skew}`;
    joined.set(key, { share: share + (joined.get(key)?.share ?? 0), sets });
  }
  return [...joined.values()];
}

const scaled = (ways: readonly Way[], factor = 1): Way[] =>
  ways.map(({ share, sets }) => ({ share: factor * share, sets }));

/** A fallback counts as always taken. */
export function listWaysToCache(cache: string, origin: NodeId, configs: ReadonlyMap<NodeId, Config>): Way[] {
  const known = new Map<string, Way[]>();

  function fromCall(config: Config, place: number): Way[] {
    if (!config.calls[place]) return [];
    const { nodes, endpoint = '', share, write, keys, skew = 0, otherwise = place } = config.calls[place];
    const ways = [...fromNode(nodes[0]!, endpoint), ...(otherwise > place ? fromCall(config, otherwise) : [])];
    const own = { ...(write !== undefined && { write }), ...(keys !== undefined && { keys, skew }) };
    return scaled(ways, share).map((way) => ({ ...way, sets: { ...own, ...way.sets } }));
  }

  function fromNode(node: NodeId, endpoint: string): Way[] {
    const [config, key] = [configs.get(node), keyOf(node, endpoint)];
    if (config?.part === cache) return [{ share: 1, sets: {} }];
    if (!config || known.has(key)) return known.get(key) ?? [];
    // A scenario in the full form may have calls that go in a circle.
    known.set(key, []);
    const ways = config.balancers.includes(node)
      ? config.servers.flatMap((server) => scaled(fromNode(server, endpoint), 1 / config.servers.length))
      : listSteps(config, endpoint).flatMap(({ calls = [] }) => calls.flatMap((place) => fromCall(config, place)));
    return known.set(key, joinEqual(ways)).get(key)!;
  }

  const config = configs.get(origin)!;
  if (config.consumes) return fromNode(origin, '');
  return joinEqual(listEndpoints(config).flatMap(({ name, share }) => scaled(fromNode(origin, name), share)));
}
