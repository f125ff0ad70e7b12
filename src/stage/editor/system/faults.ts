/** The nodes and links that a card or an arrow stands for, and the faults that it offers. */
import type { Call, Card } from '../../../../workers/analysis/diagram/layout.ts';
import { isFollowUp } from '../../../../workers/core/model/intervention.ts';
import { isSameJson } from '../../../../workers/core/util/canonical.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { currentSettings } from '../../../run/settings/settings.ts';
import type { Frame, LinkAt, NodeAt, Session } from '../../../run/state/types.ts';
import { partOf } from '../../../run/state/branch-scenario.ts';
import { interventionsOf } from '../../../run/state/branches.ts';

/** The design's instances, and those that have joined by the time of this frame. */
export function withJoined(session: Session, form: ShortForm, frame: Frame | null): ShortForm {
  const designed = new Set(form.instances.map(({ id }) => id));
  const joined = (frame?.nodes ?? []).flatMap(({ spec: { id, region = null } }) =>
    designed.has(id) ? [] : { id, part: partOf(id, session.store.getState()), region },
  );
  return { ...form, instances: [...form.instances, ...joined] };
}

/** The ids of a card's instances, without the part's control plane. */
export function listInstances({ instances }: ShortForm, card: Card): string[] {
  return instances.filter(({ part, isControlPlane }) => part === card.part && !isControlPlane).map(({ id }) => id);
}

/** Whether an event has given these nodes other settings than the design has. */
export function isReconfigured(session: Session, nodes: readonly string[], frame: Frame | null): boolean {
  const state = session.store.getState();
  const done = interventionsOf(state).filter(
    (each) => each.at.time <= (frame?.playhead.time ?? -1) && !isFollowUp(each),
  );
  return done.some(({ do: action }) => {
    if (action.kind !== 'configure' || !action.node || !nodes.includes(action.node)) return false;
    const { process, node } = action;
    const [now, designed] = [done, []].map((changes) => currentSettings(state.info.scenario, changes, process, node));
    return Object.keys(action.set).some((key) => !isSameJson(now?.[key], designed?.[key]));
  });
}

/** Whether a node is a database's monitor, which fails with its part but serves no request. */
export const isMonitor = ({ instances }: ShortForm, node: string): boolean =>
  instances.some((each) => each.id === node && each.isMonitor);

export function listNodes(session: Session, form: ShortForm, frame: Frame | null, card: Card): NodeAt[] {
  const ids = listInstances(withJoined(session, form, frame), card);
  return frame?.nodes.filter(({ spec }) => ids.includes(spec.id)) ?? [];
}

/** The links between the instances of a call's two parts; empty if the call passes through routers. */
export function listLinks(session: Session, form: ShortForm, frame: Frame | null, { from, to }: Call): LinkAt[] {
  const { instances } = withJoined(session, form, frame);
  const sides = [from, to].map(
    (name) =>
      new Set(instances.flatMap(({ id, part, isControlPlane }) => (part === name && !isControlPlane ? id : []))),
  );
  return frame?.links.filter(({ spec }) => sides.every((side) => spec.ends.some((end) => side.has(end)))) ?? [];
}

export const isCut = ({ state }: LinkAt): boolean => state.cut.some((place) => place !== null);

/** Restores the links that are cut, or else cuts all. */
export async function cutOrRestore(session: Session, { from, to }: Call, links: readonly LinkAt[]): Promise<void> {
  const border = { side: [{ part: from }], otherSide: [{ part: to }] };
  const cut = links.filter(isCut).map(({ spec }) => spec.id);
  const cuts = links.map(({ spec }) => ({ link: spec.id }));
  if (cuts.length === 1) await session.act({ kind: cut.length > 0 ? 'restore' : 'cut', ...cuts[0]! }, border);
  if (cuts.length < 2) return;
  await session.act(cut.length > 0 ? { kind: 'heal', links: cut } : { kind: 'partition', cuts }, border);
}
