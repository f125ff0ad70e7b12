import type { ReactNode } from 'react';
import type { PlannedStep, Problem } from '../../../workers/service/contract.ts';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import { textInLanguage, type LessonText } from '../../../workers/core/model/presentation/lesson.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { slotText, type DisplayNames } from '../../base/i18n/names.ts';
import { currentLanguage, translate, translateOr, useText } from '../../base/i18n/text.ts';
import { invariantText } from '../../run/checks/violations.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { fullLabelOf } from '../settings/labels.ts';
import { metricName } from '../shared/metric-name.ts';

/** A lesson's text in the reader's language. Braces that name no slot stay as the author wrote them. */
export function filledText(text: LessonText, slots: NoteArgs, names: DisplayNames): string {
  return textInLanguage(currentLanguage(), text).replace(/\{(\w+)\}/g, (written, slot: string) =>
    Object.hasOwn(slots, slot) ? slotText(slot, slots, names) : written,
  );
}

type Props = { readonly session: Session; readonly text: LessonText; readonly slots?: NoteArgs };

/** A lesson's text, which is never markup. Labels such as S1 stand out; one without a digit may be a word. */
export function Words({ session, text, slots = {} }: Props): ReactNode {
  useText();
  const labels = new Set(session.store.getState().info.scenario.topology.nodes.map(({ label }) => label));
  return filledText(text, slots, sessionNames(session))
    .split(/(\w+)/)
    .map((piece, index) =>
      labels.has(piece) && /\d/.test(piece) ? (
        <span key={index} className="ent">
          {piece}
        </span>
      ) : (
        piece
      ),
    );
}

export function actionName(action: string): string {
  return translateOr(`lesson.tool.${action}`, action);
}

export function problemText({ key, args }: Problem): string {
  const { action, metric, check } = args;
  return translate(runtimeKey(key), {
    ...args,
    ...(typeof action === 'string' && { action: actionName(action) }),
    ...(typeof metric === 'string' && { metric: metricName(metric) }),
    ...(typeof check === 'string' && { check: invariantText(check, translate) }),
  });
}

/** Why an attempt does not count. A setting is named by its field's label. */
export function verdictText({ key, args }: Problem, { store }: Session, { settings }: PlannedStep): string {
  const parameter = settings?.find(({ name }) => name === args['name']);
  const label = parameter && fullLabelOf(store.getState().info.scenario, parameter);
  return problemText({ key, args: label === undefined ? args : { ...args, name: label } });
}
