/** The changes of a design that the list of weak spots makes. Each is one edit, which keeps the comments. */
import { failsCheck, severityOf } from '../../../workers/analysis/weak-spots/report/ranking.ts';
import { rowOf } from '../../../workers/analysis/weak-spots/report/rows.ts';
import type { Source } from '../../../workers/core/model/scenario.ts';
import { writeDuration, type Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Json, JsonObject } from '../../../workers/core/util/json.ts';
import type { Spot } from '../../../workers/service/contract.ts';
import type { Session } from '../../run/state/types.ts';
import { filterAccepted, listOf, withValue } from '../../stage/editor/system/document.ts';
import { designCheckOf } from './design-check.ts';

async function replaceSource(session: Session, source: Source): Promise<void> {
  await session.edit({ kind: 'draw', do: { kind: 'source', source, rerun: true } });
}

async function changeKey(session: Session, key: string, change: (document: JsonObject) => Json | undefined) {
  const source = designCheckOf(session).getState().of.source!;
  await replaceSource(session, { ...source, document: withValue(source.document, [key], change(source.document)) });
}

export async function applyFix(session: Session, design: string): Promise<void> {
  const result = await session.simulator.readShort(design);
  if (result.ok) await replaceSource(session, result.value.source!);
  else designCheckOf(session).setState({ problem: result.problem });
}

/** Only a design with this event has the spare nodes for the update. */
export async function addRollingUpdate(session: Session, part: string, time: Nanoseconds): Promise<void> {
  const update = { at: writeDuration(time), 'rolling-update': part };
  await changeKey(session, 'events', ({ events }) => [...listOf(events), update]);
}

export const isRisk = (spot: Spot): boolean => severityOf(spot) > 0 || failsCheck(spot);

const acceptedName = ({ parts, target }: Spot): string => parts.join('-') || target;

function listSpotsOfRow(session: Session, spot: Spot): Spot[] {
  const { weakSpots } = designCheckOf(session).getState();
  return weakSpots!.spots.filter((each) => rowOf(each) === rowOf(spot));
}

/** Accepts all risks in a spot's row: the part or region, and the links. */
export async function acceptRow(session: Session, spot: Spot): Promise<void> {
  const risks = listSpotsOfRow(session, spot).filter((each) => isRisk(each) && !each.accepted);
  const names = risks.map(acceptedName).sort();
  await changeKey(session, 'accept', ({ accept }) => [...new Set([...listOf(accept), ...names])]);
}

export async function stopAcceptingRow(session: Session, spot: Spot): Promise<void> {
  const names = new Set([rowOf(spot), ...listSpotsOfRow(session, spot).map(acceptedName)]);
  const stays = (owners: string[]) => !names.has(owners.join('-')) && !names.has(owners.toReversed().join('-'));
  const { parts } = session.store.getState().info;
  await changeKey(session, 'accept', (document) => filterAccepted(document, parts, stays));
}
