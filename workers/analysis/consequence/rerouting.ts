/** Follows the forwarding tables after a fault, to estimate the losses of a network that has no traffic. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Path, TimedEvent, Rerouting, RouteStory } from '../../core/model/consequence.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { isRouter, isSamePath, listStreams, pathBetween, samplePairs } from '../paths.ts';

/** A note of this weight at a link's end shows that the router has noticed. */
const NOTICE_WEIGHT = 60;

type Followed = Pick<RouteStory, 'from' | 'to' | 'before'> & { readonly paths: RouteStory['paths'][number][] };

const pathNow = ({ paths }: Pick<RouteStory, 'paths'>): Path | null => paths.at(-1)?.path ?? null;

export class RouteFollower {
  readonly #kernel: Kernel;
  readonly #intact: readonly LinkSpec[];
  readonly #routes: readonly Followed[];
  readonly #streams: readonly { readonly from: NodeId; readonly to: NodeId }[];
  /** For each router at a failed link, the event in which it notices the failure; null until then. */
  readonly #noticed = new Map<NodeId, number | null>();

  /**
   * @param kernel paused before the fault
   * @param near the nodes at which the fault happens
   */
  constructor(kernel: Kernel, near: readonly NodeId[]) {
    this.#kernel = kernel;
    this.#intact = kernel.worldView.links.filter((link) => this.#isIntact(link));
    this.#streams = listStreams(kernel);
    const pairs = samplePairs(kernel, [...this.#streams.flatMap(({ from, to }) => [from, to]), ...near]);
    this.#routes = pairs.map(({ from, to }) => ({ from, to, before: pathBetween(kernel, from, to), paths: [] }));
  }

  /** Whether a route that had a path before the fault has none now. */
  get isBroken(): boolean {
    return this.#routes.some((route) => route.before && !pathNow(route));
  }

  /** @param weight of the event's heaviest note */
  see({ event, time, node, process, input, effects }: TapeEvent, weight: number): void {
    const changesNetwork = input.kind === 'intervention' || input.kind === 'exit';
    const changesRoutes = effects.some((effect) => effect.kind === 'routes' && effect.changed > 0);
    if (changesNetwork) this.#findNeighbours();
    const notices = changesRoutes || input.kind === 'link' || (input.kind === 'timer' && weight >= NOTICE_WEIGHT);
    if (notices && process !== null && this.#noticed.get(node!) === null) this.#noticed.set(node!, event);
    if (!changesNetwork && !changesRoutes) return;
    for (const route of this.#routes) {
      const was = pathNow(route);
      // A router's new table cannot move a path that does not pass through it.
      if (changesRoutes && was && !was.nodes.includes(node!)) continue;
      const path = pathBetween(this.#kernel, route.from, route.to);
      if (route.paths.length === 0 || !isSamePath(was, path)) route.paths.push({ event, time, path });
    }
  }

  /** @returns null where fewer than two nodes have forwarding tables */
  read(end: TimedEvent): Rerouting | null {
    const stories = this.#routes
      .filter(({ from, to }) => isRouter(this.#kernel, from) && isRouter(this.#kernel, to))
      .map((route) => summariseRoute(route, end))
      .filter((story) => story.before ?? pathNow(story));
    if (stories.length === 0) return null;
    const own = stories.filter((story) => this.#carriesTraffic(story));
    const example = findWorst(own) ?? findWorst(stories);
    return {
      example,
      carriesTraffic: example !== null && this.#streams.length === 1 && this.#carriesTraffic(example),
      breaks: stories.flatMap(listBreaks),
      neighbours: [...this.#noticed]
        .filter(([node]) => isRouter(this.#kernel, node))
        .map(([node, noticesAt]) => ({ node, noticesAt })),
    };
  }

  #carriesTraffic({ from, to }: RouteStory): boolean {
    return this.#streams.some((stream) => stream.from === from && stream.to === to);
  }

  #findNeighbours(): void {
    const failed = this.#intact.filter((link) => !this.#isIntact(link));
    for (const node of failed.flatMap(({ ends }) => ends)) {
      if (isRouter(this.#kernel, node) && !this.#noticed.has(node)) this.#noticed.set(node, null);
    }
  }

  #isIntact({ id, ends }: LinkSpec): boolean {
    return ends.every((end) => this.#kernel.worldView.isLinkUsable(id, end));
  }
}

function listBreaks({ paths }: RouteStory): Rerouting['breaks'] {
  return paths.flatMap(({ event, path }, at) => (path ? [] : { from: event, to: paths[at + 1]?.event ?? null }));
}

/** The changed route that was broken for longest. */
function findWorst(stories: readonly RouteStory[]): RouteStory | null {
  const changed = stories.filter((story) => story.lostFor > 0 || !isSamePath(story.before, pathNow(story)));
  return changed.toSorted((a, b) => b.lostFor - a.lostFor)[0] ?? null;
}

function summariseRoute(route: Followed, end: TimedEvent): RouteStory {
  const paths = route.paths.filter(({ event }) => event <= end.event);
  const lostFor = paths.reduce((sum, { path, time }, at) => sum + (path ? 0 : (paths[at + 1] ?? end).time - time), 0);
  return { ...route, paths, lostFor };
}
