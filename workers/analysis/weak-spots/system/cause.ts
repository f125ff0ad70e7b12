/** Finds where the requests of a harmed group have waited or failed during a trial. `reason.ts` puts that in words. */
import type { Finding } from '../../../core/contract/effect.ts';
import type { Cause, Failure } from '../../../core/contract/weak-spots.ts';
import { KernelWorldView } from '../../../core/kernel/world-view.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { tableValues } from '../../../core/util/table.ts';
import { chargesInPeriod, rank } from '../../../protocols/systems/service/load/bottleneck.ts';
import type { Charge } from '../../../protocols/systems/service/load/charges.ts';
import { firstSnapshot } from '../../../protocols/systems/service/load/counters.ts';
import { partName, type Place } from '../../../protocols/systems/service/load/locate.ts';
import { listParts } from '../../../protocols/systems/service/load/parts.ts';
import type { Period } from '../../runs/recorder.ts';
import { observe, rateOfCalls, rateOfJobs, type Observation, type Stretch } from './observation.ts';
import { describeAftermath, describePlace, findOverload, isQueue, type Scene } from './reason.ts';
import { inEachLanguage, joinClauses } from './words.ts';

const originOf = ({ via, node }: Place) => via[0] ?? node;

/** A request in the network is held up only by a cut. Any part has some errors and slow answers of its own. */
function isTelling({ failure, stretch }: Scene, charge: Charge): boolean {
  const { part, node, reason, caller, time, failed } = charge;
  // Where every request fails, a shorter queue would save none.
  const failsAll = rateOfJobs(stretch, 'done', [node]) === 0 && rateOfJobs(stretch, 'failed', [node]) > 0;
  if (reason === 'waiting' && failsAll) return false;
  if (reason === 'slow' && !failure.parts.includes(part)) return false;
  const needs = caller !== null ? 'cut' : reason === 'erring' ? 'errors' : failure.fault;
  return reason !== 'usual' && time + failed > 0 && failure.fault === needs;
}

function findHeaviest(charges: readonly Charge[]): Place | undefined {
  const [ofPart = []] = rank(charges, ({ part, caller }) => `${part} ${caller === null}`);
  return rank(ofPart, ({ node, reason, via }) => `${node} ${reason} ${via.at(-1)}`)[0]?.[0];
}

/** Retries, fallbacks and async calls hide a failure from the charges, but not from the count of failed calls. */
function findFailedCalls({ failure: { fault, parts, target }, stretch, worldView }: Scene): Place | undefined {
  const part = parts.at(-1);
  const failing = tableValues(stretch.last.calls).find(
    ({ from, to }) =>
      partName(worldView, to) === part &&
      rateOfCalls(stretch, 'failed', (call) => call.from === from && call.to === to) > 0,
  );
  const reason = fault === 'errors' ? 'erring' : ['crash', 'deploy'].includes(fault) ? 'down' : null;
  return failing && reason
    ? { part: part!, node: target, reason, caller: null, via: [failing.from], blocked: null }
    : undefined;
}

function findPlace(scene: Scene): Place | undefined {
  const {
    stretch,
    parts,
    finding: { group },
  } = scene;
  const isOfMessages = group.unit === 'messages';
  const isHarmed = ({ config, nodes }: Scene['parts'][number]): boolean =>
    isOfMessages ? config.consumes : config.clients.includes(nodes[0]!) === (group.kind !== 'background');
  const named = parts.filter((part) => isHarmed(part) && part.name === group.name && !group.isCallee);
  const origins = named.length > 0 ? named : parts.filter(isHarmed);
  const charges = chargesInPeriod(stretch).filter(
    (charge) => isTelling(scene, charge) && origins.some(({ nodes }) => nodes.includes(originOf(charge))),
  );
  const backlog = origins.flatMap(({ name }) => stretch.last.backlogs.get(name) ?? []);
  return (
    findHeaviest(charges) ??
    backlog.find(({ node }) => node === scene.failure.target) ??
    backlog[0] ??
    findFailedCalls(scene)
  );
}

/** The parts on the way to a place. Where that way begins inside the system, it is continued to a caller's clients. */
function pathTo(place: Place, { worldView, stretch, finding: { group } }: Scene): string[] {
  const nodes = [...place.via, place.node];
  const calls =
    group.kind === 'background' ? [] : tableValues(stretch.last.calls).toSorted((a, b) => b.calls - a.calls);
  for (let call; (call = calls.find(({ from, to }) => to === nodes[0] && !nodes.includes(from)));) {
    nodes.unshift(call.from);
  }
  const consumer = group.unit === 'messages' && stretch.last.backlogs.has(group.name) ? [group.name] : [];
  return [...new Set([...consumer, ...nodes.slice(0, -1).map((node) => partName(worldView, node)), place.part])];
}

/** Callers that wait hold back their next requests, so a part can be the limit although it serves all that it gets. */
function findLimit(place: Place, scene: Scene): Cause['overload'] {
  const overload = findOverload(place, scene);
  if (overload) return { part: overload.part, factor: overload.gets / overload.serves };
  return isQueue(place) ? { part: place.part, factor: 1 } : null;
}

export class CauseFinder {
  readonly #kernel: Kernel;
  readonly #failure: Failure;
  readonly #repair: Nanoseconds;
  readonly #atStart: Observation | null;
  #atRepair: Observation | null = null;

  /** @param kernel paused just before the period */
  constructor(kernel: Kernel, failure: Failure, { from, to }: Period) {
    this.#kernel = kernel;
    this.#failure = failure;
    this.#repair = to;
    this.#atStart = observe(kernel, from);
  }

  noteRepair(): void {
    this.#atRepair = observe(this.#kernel, this.#repair);
  }

  /**
   * @param harms the weightiest first. That one is explained, and the harm to the clients if it has another reason
   * @param lastsUntil the kernel's time, if the harm has long outlasted the repair
   */
  find(harms: readonly Finding[], lastsUntil: Nanoseconds | null): Cause | null {
    const main = this.#explain(harms[0]);
    if (!main) return null;
    const { scene, place, clauses } = main;
    const ofClients = this.#explain(harms.find(({ group, kind }) => group.kind === 'headline' && kind !== 'slower'));
    const others = ofClients && ofClients.clauses[0]!.key !== clauses[0]!.key ? ofClients.clauses : [];
    const after =
      lastsUntil && this.#scene(scene.finding, { first: this.#atRepair!, last: observe(this.#kernel, lastsUntil)! });
    const later = after ? findPlace(after) : undefined;
    return {
      text: joinClauses([clauses, others, after && later ? describeAftermath(later, after) : []]),
      label: inEachLanguage((text) => text(`label.${clauses[0]!.label ?? 'waits'}`)),
      path: pathTo(place, scene),
      overload: findLimit(place, scene) ?? (after && later ? findLimit(later, after) : null),
    };
  }

  #explain(finding: Finding | undefined) {
    if (!finding || !this.#atStart || !this.#atRepair) return null;
    const scene = this.#scene(finding, { first: this.#atStart, last: this.#atRepair });
    const place = findPlace(scene);
    const clauses = place ? describePlace(place, scene) : [];
    return place && clauses.length > 0 ? { scene, place, clauses } : null;
  }

  #scene(finding: Finding, stretch: Stretch): Scene {
    const worldView = new KernelWorldView(this.#kernel.world);
    const usual = { first: firstSnapshot, last: this.#atStart! };
    return { failure: this.#failure, finding, stretch, usual, worldView, parts: listParts(worldView) };
  }
}
