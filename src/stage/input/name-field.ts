/** The inline field that edits a node's name or a link's cost. */
import { translate } from '../../base/i18n/text.ts';
import { partOf } from '../../run/state/branch-scenario.ts';
import type { Session, Selection } from '../../run/state/types.ts';
import type { StageContext } from './context.ts';
import { pointAt, type Point } from '../layout/geometry.ts';
import { renaming } from '../editor/rename.ts';
import { isTaken } from '../editor/system/document.ts';
import { editingOf } from '../editor/system/editing.ts';
import { findNameProblem } from '../editor/system/parts-board.ts';
import { openInlineField } from '../gestures/inline-field.ts';
import { readBareNumber } from '../../../workers/core/model/quantity.ts';

/** The field's position and initial value. `there` resolves once its node or link is on the sheet. */
export type FieldTarget = { readonly at: Point; readonly value: string; readonly there: Promise<void> };

/** @param coming a node or link that has just been drawn */
export function openField(context: StageContext, target: Selection, coming?: FieldTarget): void {
  const shown = coming ?? writtenAt(context, target);
  if (!shown) return;
  const isNode = target.kind === 'node';
  // An instance has the name of its part, so the part is renamed.
  const state = context.session.store.getState();
  const [design, owner] = [state.info.scenario.source?.document ?? {}, partOf(target.id, state)];
  const part = isNode && isTaken(design, owner) ? owner : undefined;
  const field = openInlineField(context.root, {
    ...shown,
    value: part ?? shown.value,
    label: translate(isNode ? 'stage.name' : 'stage.cost'),
    commit(typed) {
      if (part) {
        const problem = findNameProblem(design, typed);
        if (!problem) editingOf(context.session).rename(part, typed);
        return problem;
      }
      if (typed === '' && isNode) return translate('stage.name.empty');
      if (isNode) return void shown.there.then(() => rename(context.session, target.id, typed));
      const cost = costIn(typed);
      if (cost === null) return translate('stage.cost.number');
      return void shown.there.then(() => context.act({ kind: 'set-link', link: target.id, set: { cost } }));
    },
    returnFocus: () => void shown.there.then(() => focusWhenDrawn(context, target)),
  });
  field.classList.add(target.kind);
  field.inputMode = isNode ? 'text' : 'decimal';
  // Until a name is typed, a drag is meant for the new node under the field.
  if (coming && isNode) field.style.pointerEvents = 'none';
  field.addEventListener('input', () => field.style.removeProperty('pointer-events'));
}

/** A name or a cost can be typed before its node or link is drawn. By then the next field may have the focus. */
function focusWhenDrawn({ session, root, scene, focus }: StageContext, target: Selection): void {
  const give = (): void => {
    if (!(target.kind === 'node' ? scene().node(target.id) : scene().link(target.id))) return;
    stop();
    if (document.activeElement?.contains(root)) focus.give(target);
  };
  const stop = session.player.onFrame(give);
  give();
}

function writtenAt({ scene, picture }: StageContext, { kind, id }: Selection): FieldTarget | null {
  const there = Promise.resolve();
  const node = kind === 'node' ? scene().node(id) : undefined;
  if (node) return { at: node.box, value: node.spec.label, there };
  const link = kind === 'link' ? scene().link(id) : undefined;
  const cost = picture.appearance.linkAt(id)?.state.directions[0].cost;
  return link && cost !== undefined ? { at: pointAt(link.curve, 0.5), value: String(cost), there } : null;
}

function costIn(typed: string): number | null {
  const cost = readBareNumber(typed);
  return cost !== null && cost >= 0 ? cost : null;
}

function rename(session: Session, node: string, label: string): void {
  const edit = renaming(session.store.getState(), node, label);
  if (edit) void session.edit(edit);
}
