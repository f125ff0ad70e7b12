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
import { observe, rateOfCalls, type Observation, type Stretch } from './observation.ts';
import { describeAftermath, describePlace, findOverload, type Scene } from './reason.ts';
import { inEachLanguage, joinClauses } from './words.ts';

const originOf = ({ via, node }: Place) => via[0] ?? node;

/** A request in the network is held up only by a cut, and errors that a part always makes are not the failure's. */
function isTelling({ failure }: Scene, { reason, caller, time, failed }: Charge): boolean {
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

  /** @param lastsUntil the kernel's time, if the harm has long outlasted the repair */
  find(finding: Finding | undefined, lastsUntil: Nanoseconds | null): Cause | null {
    if (!finding || !this.#atStart || !this.#atRepair) return null;
    const during = this.#scene(finding, { first: this.#atStart, last: this.#atRepair });
    const place = findPlace(during);
    const clauses = place ? describePlace(place, during) : [];
    if (!place || clauses.length === 0) return null;
    const after =
      lastsUntil && this.#scene(finding, { first: this.#atRepair, last: observe(this.#kernel, lastsUntil)! });
    const later = after ? findPlace(after) : undefined;
    const overload = findOverload(place, during) ?? (after && later ? findOverload(later, after) : null);
    return {
      text: joinClauses([clauses, after && later ? describeAftermath(later, after) : []]),
      label: inEachLanguage((text) => text(`label.${clauses[0]!.label ?? 'waits'}`)),
      path: pathTo(place, during),
      overload: overload && { part: overload.part, factor: overload.gets / overload.serves },
    };
  }

  #scene(finding: Finding, stretch: Stretch): Scene {
    const worldView = new KernelWorldView(this.#kernel.world);
    const usual = { first: firstSnapshot, last: this.#atStart! };
    return { failure: this.#failure, finding, stretch, usual, worldView, parts: listParts(worldView) };
  }
}
