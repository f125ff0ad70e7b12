/** The label of the button for a scenario's suggested action. */
import { textInLanguage, type LessonAction } from '../../../workers/core/model/presentation/lesson.ts';
import type { Suggestion } from '../../../workers/core/model/presentation/suggestion.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import { actionText, withoutRemark } from '../../run/interventions/sentences.ts';
import { describeParameter } from '../settings/groups.ts';
import { nameOf, valueName } from '../settings/names.ts';

/** A setting's label without its explanatory remark; only the identifier, if the label quotes one. */
function shortName(words: string, identifier: string): string {
  if (words.includes(identifier) && /[._]/.test(identifier)) return identifier;
  return withoutRemark(words).replace(/[:：].*|\s*[(（][^()（）]{12,}[)）]/, '');
}

export function settingLabel(scenario: Scenario, name: string, value: Json): string {
  const parameter = scenario.parameters.find((each) => each.name === name);
  if (!parameter) {
    return translate('answer.try.set', {
      setting: name,
      value: typeof value === 'string' ? value : JSON.stringify(value),
    });
  }
  const shown = describeParameter(scenario, parameter);
  const setting = shortName(nameOf(shown, translate), name);
  if (typeof value === 'boolean') return translate(value ? 'answer.try.on' : 'answer.try.off', { setting });
  return translate('answer.try.set', { setting, value: valueName(shown, value, translate) });
}

function actionLabel(action: LessonAction, names: DisplayNames): string {
  return action.kind === 'drop-message'
    ? translate('action.drop', { packet: action.message })
    : actionText(action, names);
}

/** One written action may stand for one on each link. */
export const abridged = (labels: string[]): string[] => (labels.length > 3 ? [`${labels[0]} …`] : labels);

function changeLabels(suggestion: Suggestion, scenario: Scenario, names: DisplayNames): string[] {
  const { set = {}, bugs = [], seed, without = [], do: actions = [], later = [] } = suggestion;
  const removed = scenario.interventions.filter(({ id }) => without.includes(id));
  return [
    ...Object.entries(set).map(([name, value]) => settingLabel(scenario, name, value)),
    ...bugs.map((bug) => translate('answer.try.bug', { bug })),
    ...(seed === undefined ? [] : [translate('answer.try.seed', { seed })]),
    ...(actions.length > 0
      ? abridged(actions.map((action) => actionLabel(action, names)))
      : removed.map((each) => translate('answer.try.without', { action: actionText(each.do, names) }))),
    ...abridged(
      later.map((each) =>
        translate('answer.try.later', { action: actionText(each.do, names), time: formatDuration(each.after) }),
      ),
    ),
  ];
}

function viewLabel({ compares, open, select, at }: Suggestion, names: DisplayNames): string {
  if (compares) return translate('answer.show');
  if (open === 'hunt' || open === 'explore') return translate(`app.${open}`);
  if (open) return translate('answer.try.open', { page: translate(`drawer.name.${open}`) });
  if (select !== undefined) return translate('answer.try.select', { node: select }, names);
  return typeof at === 'number'
    ? translate('answer.try.time', { time: formatDuration(at) })
    : translate('answer.try.moment');
}

/** @param isPair whether two runs are shown side by side */
export function suggestionLabel(
  suggestion: Suggestion,
  scenario: Scenario,
  names: DisplayNames,
  isPair: boolean,
): string {
  const changes = changeLabels(suggestion, scenario, names).join(' · ');
  const action = suggestion.label
    ? textInLanguage(currentLanguage(), suggestion.label)
    : changes || viewLabel(suggestion, names);
  return isPair && suggestion.in ? translate('answer.try.in', { action, run: suggestion.in }) : action;
}
