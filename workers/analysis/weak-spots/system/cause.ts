/** Finds where the requests of a harmed group have waited or failed during a trial. `reason.ts` puts that in words. */
import type { Finding } from '../../../core/contract/effect.ts';
import type { Cause } from '../../../core/contract/weak-spots.ts';
import { cutsLinks } from '../../../core/model/fault.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { tableValues } from '../../../core/util/table.ts';
import { configOf } from '../../../protocols/shared/folds/access.ts';
import { rankPlaces } from '../../../protocols/systems/service/load/cause.ts';
import { chargesInPeriod, type Charge } from '../../../protocols/systems/service/load/charges.ts';
import { firstSnapshot } from '../../../protocols/systems/service/load/counters.ts';
import { partName, type RequestSite } from '../../../protocols/systems/service/load/locate.ts';
import { listParts } from '../../../protocols/systems/service/load/parts.ts';
import { service } from '../../../protocols/systems/service/protocol.ts';
import { FAILED_GUARD, OWN_DOING } from '../report/rows.ts';
import { isLoss, onlyFails } from '../report/shares.ts';
import { rateOfCalls, rateOfJobs, type Observation } from './observation.ts';
import { describeAftermath, describeNewPrimary, describePlace, findOverload, isQueue, type Scene } from './reason.ts';
import { inEachLanguage, joinClauses, type Clause } from './words.ts';

const originOf = ({ via, node }: RequestSite) => via[0] ?? node;

/**
 * Whether the failure can be why requests wait or fail at a site. Only a cut holds a request up in the network (where
 * `caller` is set), and any part has some errors and slow answers of its own.
 */
function canExplainHarm({ failure, stretch }: Scene, { part, node, reason, caller }: RequestSite): boolean {
  // Where every request fails, a shorter queue would save none.
  const failsAll = rateOfJobs(stretch, 'done', [node]) === 0 && rateOfJobs(stretch, 'failed', [node]) > 0;
  if (reason === 'waiting' && failsAll) return false;
  const isAtBorder = failure.kind === 'region' && caller !== null;
  if (reason === 'slow' && !isAtBorder && !failure.parts.includes(part)) return false;
  return caller === null ? reason !== 'erring' || failure.fault === 'errors' : cutsLinks(failure.fault);
}

/** The failure's target as a site, if calls to its part fail. It shows even where retries or fallbacks hide that. */
function findFailedCalls({ failure: { fault, parts, target }, stretch, worldView }: Scene): RequestSite | undefined {
  // Of the two parts at a link, the callee is the last.
  const failedPart = parts.at(-1);
  const failing = tableValues(stretch.last.calls).find(
    ({ from, to }) =>
      partName(worldView, to) === failedPart &&
      rateOfCalls(stretch, 'failed', (call) => call.from === from && call.to === to) > 0,
  );
  const reason = fault === 'errors' ? 'erring' : ['crash', 'deploy'].includes(fault) ? 'down' : null;
  return failing && reason
    ? { part: failedPart!, node: target, reason, caller: null, via: [failing.from], blocked: null }
    : undefined;
}

/** The failed calls that have led to a queue. */
function findTrigger(place: RequestSite, scene: Scene) {
  const { fault, parts } = scene.failure;
  return isQueue(place) && (fault === 'errors' || !parts.includes(place.part)) && findFailedCalls(scene);
}

/** The waits at the failed link that are too short to count as unusual, as behind a short timeout. */
function listShortWaits({ failure, stretch, worldView }: Scene): Charge[] {
  const ends = worldView.links.find(({ id }) => id === failure.target)?.ends;
  return chargesInPeriod(stretch).flatMap((charge): Charge[] => {
    const { node, caller, reason } = charge;
    const isAtLink = caller !== null && ends?.includes(caller) && ends.includes(node);
    return isAtLink && reason === 'usual' ? [{ ...charge, reason: 'slow', via: [caller] }] : [];
  });
}

/** Where the harmed group's work is held up most. A charge is the waiting time and the failures counted at a site. */
function findPlace(scene: Scene): (RequestSite & Partial<Charge>) | undefined {
  const { stretch, parts } = scene;
  const { group } = scene.finding;
  const isOfMessages = group.unit === 'messages';
  const isHarmed = ({ config, nodes }: Scene['parts'][number]): boolean =>
    isOfMessages ? config.consumes : config.clients.includes(nodes[0]!) === (group.kind !== 'background');
  const harmedByName = parts.filter((part) => isHarmed(part) && part.name === group.name && !group.isCallee);
  const origins = harmedByName.length > 0 ? harmedByName : parts.filter(isHarmed);
  const charges = chargesInPeriod(stretch).filter(
    (charge) => canExplainHarm(scene, charge) && origins.some(({ nodes }) => nodes.includes(originOf(charge))),
  );
  const backlog = origins.flatMap(({ name }) => stretch.last.backlogs.get(name) ?? []);
  const failing = findFailedCalls(scene);
  // A crashed node loses the messages that it holds, whatever becomes of the calls to it.
  const isHolder = isOfMessages && onlyFails(scene.finding) && failing?.reason === 'down';
  return (
    rankPlaces([...charges, ...listShortWaits(scene)])[0]?.place ??
    backlog.find(({ node }) => node === scene.failure.target) ??
    (isHolder ? { ...failing, via: [] } : failing) ??
    backlog[0]
  );
}

/** The parts on the way to a place. Where that way begins inside the system, it is continued to a caller's clients. */
function pathTo(place: RequestSite, { worldView, stretch, finding: { group } }: Scene): string[] {
  const nodes = [...place.via, place.node];
  const calls =
    group.kind === 'background' ? [] : tableValues(stretch.last.calls).toSorted((a, b) => b.calls - a.calls);
  for (let call; (call = calls.find(({ from, to }) => to === nodes[0] && !nodes.includes(from)));) {
    nodes.unshift(call.from);
  }
  const consumer = group.unit === 'messages' && stretch.last.backlogs.has(group.name) ? [group.name] : [];
  return [...new Set([...consumer, ...nodes.slice(0, -1).map((node) => partName(worldView, node)), place.part])];
}

/** The part at which requests queue, and its load over its throughput: 1 if callers that wait hide the overload. */
function measureQueue(place: RequestSite, scene: Scene): Cause['overload'] {
  const overload = findOverload(place, scene);
  if (overload) return { part: overload.part, factor: overload.gets / overload.serves };
  return isQueue(place) || place.reason === 'connections' ? { part: place.part, factor: 1 } : null;
}

/** The kind of a weakness, unless the design's own reaction does the harm (`OWN_DOING`), which the caller checks. */
function classify({ node, part }: RequestSite, { failure, finding, worldView }: Scene, clauses: Clause[]) {
  const { fault, parts } = failure;
  const config = configOf(service, worldView, node);
  if (fault === 'deploy' && config?.controlPlane) return 'update';
  const says = (key: Clause['key']) => clauses.some((clause) => clause.key === key);
  // Messages are lost to a queue's limit (overflow), to a consumer that gives up (dropped), or in another way.
  if (isLoss(finding)) return says('reason.expires') ? 'overflow' : says('reason.skips') ? 'dropped' : 'lost';
  if (fault === 'slow' || fault === 'burst') return fault;
  const failedSafeguard = FAILED_GUARD.find((kind) => clauses.some((clause) => clause.kind === kind));
  if (failedSafeguard && fault !== 'deploy') return failedSafeguard;
  if (failure.writesRepeated) return 'repeated';
  // A part's only instance has the name of the part.
  const isOnlyInstance = node === part;
  const isErringDatabase = fault === 'errors' && config?.databases.includes(node);
  if ((isOnlyInstance || isErringDatabase) && parts.includes(part)) return 'alone';
  // 'takeover': one instance of several fails, and takes only its own share of the work with it.
  return fault === 'deploy' || fault === 'errors' ? fault : 'takeover';
}

function explain(scene: Scene) {
  const place = findPlace(scene);
  return { place, clauses: place ? describePlace(place, scene) : [] };
}

/** The cause of writes that a failover has lost although every request may have succeeded; null if none are lost. */
function explainLoss(scene: Omit<Scene, 'finding'>): Cause | null {
  const clauses = scene.failure.loss ? describeNewPrimary(scene) : [];
  const path = clauses.slice(0, 1).map(({ slots }) => String(slots!['part']));
  const label = inEachLanguage((text) => text('label.unreplicated'));
  return clauses[0] ? { text: joinClauses([clauses]), kind: 'failover', label, path, overload: null } : null;
}

/**
 * @param harms the weightiest first. That one is explained, and the harm to the clients if it has another reason
 * @param observations at the failure's start, at its repair, and at the end if the harm has long outlasted the repair
 */
export function explainHarm(
  failure: Scene['failure'],
  harms: readonly Finding[],
  observations: readonly (Observation | null)[],
  worldView: WorldView,
): Cause | null {
  const [start, repair, end] = observations;
  const [finding] = harms;
  if (!start || !repair) return null;
  const usual = { first: firstSnapshot, last: start };
  const stretch = { first: start, last: repair };
  const setting = { failure, stretch, usual, worldView, parts: listParts(worldView) };
  if (!finding) return explainLoss(setting);
  const scene = { ...setting, finding };
  const { place, clauses } = explain(scene);
  const [main] = clauses;
  if (!place || !main) return explainLoss(setting);
  const harmToClients = harms.find(({ group, kind }) => group.kind === 'headline' && kind !== 'slower');
  const clientClauses = harmToClients ? explain({ ...scene, finding: harmToClients }).clauses : [];
  const afterRepair = end && { ...scene, stretch: { first: repair, last: end } };
  const laterPlace = afterRepair && findPlace(afterRepair);
  const aftermath = laterPlace ? describeAftermath(laterPlace, afterRepair) : [];
  const sentences = [clauses, clientClauses[0]?.key === main.key ? [] : clientClauses, aftermath];
  const trigger = findTrigger(place, scene);
  if (trigger) sentences.unshift(describePlace(trigger, scene).slice(0, 1));
  if (failure.repeatedAt) sentences.push([{ key: 'reason.repeated', slots: { part: failure.repeatedAt.join(', ') } }]);
  const basicKind = classify(place, scene, clauses);
  // A cut blocks only one instance, which a check could take out.
  const isUncheckedCut = basicKind === 'unchecked' && failure.kind === 'link';
  const reactionKinds = OWN_DOING.filter((kind) => kind !== 'blocked' || !isUncheckedCut);
  const queue = measureQueue(place, scene) ?? (laterPlace ? measureQueue(laterPlace, afterRepair) : null);
  return {
    text: joinClauses(sentences),
    kind: reactionKinds.find((kind) => sentences.flat().some((clause) => clause.kind === kind)) ?? basicKind,
    label: inEachLanguage((text) => text(`label.${main.label ?? 'waits'}`)),
    path: pathTo(place, scene),
    overload: main.kind === 'step-down' ? null : queue,
    ...(place.failed && { failedAt: place.failedAt }),
  };
}
