/** Names an edit of a scenario by what differs afterwards: "api: Instances 1 → 3". */
import { retargetPart } from '../../../workers/core/model/retarget.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import { isObject, type Json, type JsonObject } from '../../../workers/core/util/json.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import { differingParameters, parameterValues } from '../../run/settings/compared.ts';
import { listOf, partsOf } from '../../stage/editor/system/document.ts';
import { choiceLabel, settingName } from '../../stage/editor/system/names.ts';
import { shownValue } from '../../stage/editor/system/values.ts';
import { labelChange } from '../settings/labels.ts';
import { shortly } from '../settings/run-name.ts';

/** Further changes are only counted. */
const NAMED_MAX = 2;
const ROLLOUTS = ['rolling-restart', 'rolling-update'] as const;

const documentOf = ({ source }: Scenario): JsonObject => source?.document ?? {};
const partsIn = (scenario: Scenario): ReadonlyMap<string, JsonObject> => partsOf(documentOf(scenario));

function differingKeys(before: JsonObject, after: JsonObject): string[] {
  return Object.keys({ ...before, ...after }).filter((key) => !isSameJson(before[key], after[key]));
}

function changedParts(before: Scenario, after: Scenario): string[] {
  const added = [...partsIn(after).keys()].filter((name) => retargetPart(name, [after, before]) === undefined);
  const gone = [...partsIn(before).keys()].filter((name) => !partsIn(after).has(name));
  return [
    ...added.map((name) => translate('answer.edit.added', { name })),
    ...gone.map((name) => {
      const now = retargetPart(name, [before, after]);
      return now ? translate('answer.edit.renamed', { name, now }) : translate('answer.edit.removed', { name });
    }),
  ];
}

/** Null for a value that is too long for a label, such as a list of steps. */
function partValue(scenario: Scenario, part: string, key: string): string | null {
  const given = partsIn(scenario).get(part)?.[key];
  if (listOf(given).some(isObject) || key === 'trace') return null;
  const parameter = scenario.parameters.find(({ name }) => name === `${part}.${key}`);
  return choiceLabel(key, shownValue(parameter ?? { type: 'json' }, key, given));
}

function changedPartSettings(before: Scenario, after: Scenario): string[] {
  return [...partsIn(after)].flatMap(([part, values]) =>
    differingKeys(partsIn(before).get(part) ?? {}, values).map((key) => {
      const name = shortly(translateOr(`system.arrows.${key}`, settingName(key)));
      const [was, now] = [partValue(before, part, key), partValue(after, part, key)];
      const form = was === null || !now ? 'changed' : was ? 'value' : 'set';
      const change = translate(`answer.edit.${form}`, { name, was: was ?? '', now: now ?? '' });
      return translate('answer.edit.in', { part, change });
    }),
  );
}

function changedParameters(before: Scenario, after: Scenario): string[] {
  const earlier = parameterValues(before);
  return differingParameters(after, [parameterValues(after), earlier]).map((parameter) => {
    const label = (value: Json) => labelChange(after, parameter, value);
    const [was, now] = [label(earlier[parameter.name] ?? null), label(parameter.default)];
    return translate('answer.edit.value', {
      name: shortly(now.setting),
      was: shortly(was.value),
      now: shortly(now.value),
    });
  });
}

function changedSeedAndBugs(before: Scenario, after: Scenario): string[] {
  const onlyIn = (one: Scenario, other: Scenario) => one.bugs.filter((bug) => !other.bugs.includes(bug));
  return [
    ...(before.seed === after.seed ? [] : [translate('answer.try.seed', { seed: after.seed })]),
    ...onlyIn(after, before).map((bug) => translate('answer.try.bug', { bug })),
    ...onlyIn(before, after).map((setting) => translate('answer.try.off', { setting })),
  ];
}

/** The events that the inspector's buttons add. */
function addedRollouts(before: Scenario, after: Scenario): string[] {
  const earlier = listOf(documentOf(before)['events']);
  const added = listOf(documentOf(after)['events']).filter((event) => !earlier.some((old) => isSameJson(old, event)));
  return added.filter(isObject).flatMap((event) => {
    const kind = ROLLOUTS.find((key) => key in event);
    if (!kind) return [];
    const parts = listOf(event[kind]).filter((name) => typeof name === 'string');
    return translate('answer.edit.in', { part: parts.join(', '), change: translate(`system.${kind}`) });
  });
}

function changedSections(before: Scenario, after: Scenario): string[] {
  const keys = before.source ? differingKeys(documentOf(before), documentOf(after)) : [];
  return keys.map((key) => translate('answer.edit.changed', { name: translateOr(`system.${key}`, settingName(key)) }));
}

/** The largest kind of change names the edit: a new part also changes the calls of its neighbour. */
export function editLabel(before: Scenario, after: Scenario): string {
  const kinds = [changedParts, changedPartSettings, changedParameters, addedRollouts].map((list) =>
    list(before, after),
  );
  const known = [...(kinds.find(({ length }) => length > 0) ?? []), ...changedSeedAndBugs(before, after)];
  const changes = known.length > 0 ? known : changedSections(before, after);
  const more = changes.length > NAMED_MAX ? [translate('answer.edit.more', { count: changes.length - NAMED_MAX })] : [];
  return [...changes.slice(0, NAMED_MAX), ...more].join(' · ') || translate('answer.edit.text');
}
