import { DRIFT_MIN, type ClockError } from '../../../workers/core/model/clock.ts';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import type { Configure, Intervention } from '../../../workers/core/model/intervention.ts';
import type { Drawing } from '../../../workers/core/model/placement.ts';
import { textInLanguage } from '../../../workers/core/model/presentation/lesson.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import { isObject, listIn, type Json } from '../../../workers/core/util/json.ts';
import type { LinkDirection } from '../../../workers/core/model/topology.ts';
import type { Mark } from '../../../workers/service/contract.ts';
import { formatBandwidth, formatBytes, formatDuration, formatNumber, formatPercent } from '../../base/i18n/format.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { currentLanguage, hasText, translate, translateOr } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { type TextKey, runtimeKey } from '../../base/i18n/keys.ts';
import { memberChangesIn } from '../../../workers/core/model/members.ts';

/** A translation key, and the values for its placeholders. */
export type Sentence = { readonly key: TextKey; readonly args: NoteArgs };

/** Variants of an action that have their own translation keys, such as a cut in one direction only. */
type Variant =
  | 'cut-one-way'
  | 'set-link-one-way'
  | 'crash-lost'
  | 'power-failure'
  | 'stop-clock'
  | 'run-clock'
  | 'pause-for'
  | 'join'
  | 'leave';

/** An intervention at the playhead, or an edit of the run's initial network. */
type Action = Intervention | Drawing;

/**
 * The last part of an action's translation key: the action's kind, or a variant for a change to one direction, a crash that loses
 * data, a timed pause, or stopping or resuming a clock.
 */
function kindOf<Done extends Action>(action: Done): Done['kind'] | Variant {
  const last = memberChangesIn(action).at(-1);
  if (last) return last.copy ? 'join' : 'leave';
  if ((action.kind === 'cut' || action.kind === 'set-link') && action.from !== undefined) {
    return `${action.kind}-one-way`;
  }
  if (action.kind === 'crash' && action.disk !== undefined && action.disk !== 'kept') {
    return action.disk === 'lost' ? 'crash-lost' : 'power-failure';
  }
  if (action.kind === 'pause' && action.for !== undefined) return 'pause-for';
  if (action.kind !== 'set-clock' || action.offset !== undefined) return action.kind;
  return action.drift === DRIFT_MIN ? 'stop-clock' : action.drift === 0 ? 'run-clock' : action.kind;
}

/** The values for the placeholders in an action's label and caption. */
function actionArgs(action: Action, names?: DisplayNames): NoteArgs {
  const members = memberChangesIn(action);
  if (members.length > 0) {
    return {
      label: members.flatMap(({ copy }) => copy?.label ?? []),
      node: members.flatMap(({ member, copy }) => (copy ? [] : member)),
    };
  }
  const ownTexts = Object.entries(action).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  return { ...Object.fromEntries(ownTexts), ...formatFields(action, names) };
}

/** The values that are not simply a text in the action, as its node, link or packet are. */
function formatFields(action: Action, names?: DisplayNames): NoteArgs {
  switch (action.kind) {
    case 'partition':
      return { count: action.cuts.length, links: action.cuts.map((cut) => cut.link) };
    case 'heal':
      return { count: action.links.length, links: action.links };
    case 'set-link':
      return { set: directionText(action.set) };
    case 'pause':
      return { span: formatDuration(action.for ?? 0) };
    case 'set-clock':
      return { set: clockText(action) };
    case 'drop-next':
      return { what: Object.values(action.message).map(String).join(' '), nth: action.nth ?? 1 };
    case 'delay':
      return { by: formatDuration(action.by) };
    case 'add-node':
      return { label: action.node.name ?? action.node.label };
    case 'add-link':
      return { a: action.link.ends[0], b: action.link.ends[1] };
    case 'redraw':
      return { count: action.changes.length };
    case 'request':
      return {
        process: protocolName(action.process),
        request:
          appearanceOf(action.process)?.requestText?.(action.request, names?.node) ?? JSON.stringify(action.request),
      };
    case 'configure':
      return {
        node: action.of?.node ?? action.node ?? null,
        process: protocolName(action.process),
        target: action.node ?? protocolName(action.process),
        set: Object.entries(action.set).map(([name, value]) => settingText(action.process, name, value)),
        ...settingArgs(action),
      };
    default:
      return {};
  }
}

/** A short label for an action, such as `Cut Denver–Kansas City`. Used to name branches and undo steps. */
export function actionLabel(action: Action, names?: DisplayNames): Sentence {
  const key: TextKey =
    action.kind === 'configure' ? runtimeKey(`action.${settingKind(action)}`) : `action.${kindOf(action)}`;
  return { key, args: actionArgs(action, names) };
}

/** The label of a timeline marker for changed routes or a new leader; null for other kinds of marker. */
export function changeText({ kind, id }: Mark, names: DisplayNames): string | null {
  return kind === 'routes' || kind === 'new-leader' ? translate(`timeline.mark.${kind}`, { node: id }, names) : null;
}

/** A request's text as the last part of a text key: a bare verb, such as `publish`, may have texts of its own. */
export const plainRequest = (request: unknown): string => String(request).toLowerCase();

export function actionText(action: Action, names: DisplayNames, together: readonly Action[] = [action]): string {
  if (action.kind === 'settings') return rerunText(action, names.scenario?.());
  const [cut, otherCut] = action.kind === 'partition' ? action.cuts : [];
  if (cut && !otherCut) return actionText({ kind: 'cut', ...cut }, names);
  const { key, args } = actionLabel(action, names);
  const verbKey = `${key}.${plainRequest(args['request'])}`;
  if (hasText(verbKey)) return translate(verbKey, args, names);
  const node = findCommonEnd(args['links'], names.scenario?.());
  if (node) return translate(runtimeKey(`${key}.at`), { ...args, node }, names);
  return translate(key, { ...args, ...listTargets(action, together) }, names);
}

/** The node at which several links all end. */
function findCommonEnd(ids: NoteArgs[string] | undefined, scenario: Scenario | undefined): string | undefined {
  if (!Array.isArray(ids) || ids.length < 2) return undefined;
  const ends = ids.map((id) => scenario?.topology.links.find((link) => link.id === id)?.ends);
  return ends[0]?.find((node) => ends.every((pair) => pair?.includes(node)));
}

/** The nodes that are crashed or restarted together. A long list keeps its ends. */
export function listTargets(action: Action, together: readonly Action[]): NoteArgs {
  if (action.kind !== 'crash' && action.kind !== 'restart') return {};
  const hit = together.flatMap((each) =>
    each.kind === action.kind && kindOf(each) === kindOf(action) ? each.node : [],
  );
  const nodes = [...new Set(hit)];
  return { node: nodes.length > 5 ? [nodes[0]!, '…', nodes.at(-1)!] : nodes };
}

/** A run that begins again: in the words of the scenario's button if it made the change, or else by its settings. */
function rerunText({ set, bugs = [], seed }: Extract<Action, { kind: 'settings' }>, scenario?: Scenario): string {
  const { label, ...asked } = scenario?.suggestion ?? {};
  if (label && seed === asked.seed && isSameJson([set, bugs], [asked.set ?? {}, asked.bugs ?? []])) {
    return textInLanguage(currentLanguage(), label);
  }
  const all = { ...set, ...(bugs.length > 0 && { bug: bugs }), ...(seed !== undefined && { seed }) };
  const changes = Object.entries(all).map(([name, value]) => {
    const { type, sets = [] } = scenario?.parameters.find((each) => each.name === name) ?? {};
    const { protocol = '', config = name } = sets[0] ?? {};
    if (type !== 'duration') return settingText(protocol, config, value);
    const durations = [value].flat().map((time) => formatDuration(Number(time)));
    return settingText(protocol, config, durations);
  });
  return translate('action.settings', { set: changes });
}

/** Who made an intervention. `recording`: it came with a link or a file. */
export type Actor = 'you' | 'scenario' | 'lesson' | 'recording';

/** The caption for an intervention. */
export function actionSentence(action: Intervention, actor: Actor): Sentence {
  const key: TextKey =
    action.kind === 'configure' ? runtimeKey(`caption.did.${settingKind(action)}`) : `caption.did.${kindOf(action)}`;
  const args = { ...actionArgs(action), who: translate(`caption.who.${actor}`) };
  if (action.kind !== 'request' || !isObject(action.request)) return { key, args };
  // A request for another node may have a verb of its own.
  const { kind, to } = action.request;
  const verbKey = `${key}.${plainRequest(kind)}`;
  return typeof to === 'string' && hasText(verbKey) ? { key: verbKey, args: { ...args, to } } : { key, args };
}

/** A clock's error as text: `offset = 200 ms, drift = 500 ppm`. The text is the same in both languages. */
function clockText({ offset, drift }: Partial<ClockError>): string {
  const parts = [
    ...(offset === undefined ? [] : [`offset = ${formatDuration(offset)}`]),
    ...(drift === undefined ? [] : [`drift = ${formatDrift(drift)}`]),
  ];
  return parts.join(', ');
}

/** Formats a clock's drift against simulated time: `500 ppm`. */
export function formatDrift(drift: number): string {
  return `${formatNumber(drift)} ppm`;
}

/** A formatter, with unit, for each parameter of a link direction. */
export const directionFormats: { readonly [Name in keyof LinkDirection]-?: (value: number) => string } = {
  cost: String,
  latency: formatDuration,
  jitter: formatDuration,
  bandwidth: (value) => (value === 0 ? '∞' : formatBandwidth(value)),
  queue: formatBytes,
  loss: formatPercent,
  duplication: formatPercent,
  reordering: formatPercent,
};

/** The parameters of a link's direction, in the order in which they are shown. */
export const directionOrder = Object.keys(directionFormats) as readonly (keyof LinkDirection)[];

/** A link direction's parameters as text: `cost = 700, loss = 10%`. The text is the same in both languages. */
function directionText(set: Partial<LinkDirection>): string {
  return directionOrder
    .flatMap((name) => {
      const value = set[name];
      return value === undefined ? [] : [`${name} = ${directionFormats[name](value)}`];
    })
    .join(', ');
}

/**
 * The last part of the translation key for a change of settings:
 * - `NAME.on` or `NAME.off`: a node is added to or removed from the list setting NAME.
 * - `NAME.changed`: a change of NAME has words of its own.
 * - `set-of`: one node's entry in a list changes.
 * - `set`: a single setting with a translated name changes.
 * - `configure`: any other change.
 */
export function settingKind({ node, set, of }: Configure): string {
  const [setting, ...others] = Object.entries(set);
  if (!setting || others.length > 0) return 'configure';
  const [name, value] = setting;
  const about = of?.node ?? node;
  const listed = about !== undefined && listIn(value).includes(about);
  if (about !== undefined && hasText(`action.${name}.on`)) return `${name}.${listed ? 'on' : 'off'}`;
  if (hasText(`action.${name}.changed`)) return `${name}.changed`;
  if (of?.place !== undefined && hasText(`setting.${name}.one`)) return 'set-of';
  return hasText(`setting.${name}`) ? 'set' : 'configure';
}

/** The placeholders `setting` and `value` of a settings change: the first changed setting's label and new value. */
function settingArgs({ process, set, of }: Configure): NoteArgs {
  const [setting] = Object.entries(set);
  if (!setting) return {};
  const [name, value] = setting;
  if (of?.place === undefined || !Array.isArray(value)) {
    return {
      setting: withoutRemark(translateOr(`setting.${name}`, name)),
      value: settingValueText(process, name, value),
    };
  }
  return {
    setting: translateOr(`setting.${name}.one`, name),
    value: settingValueText(process, name, listIn(value)[of.place] ?? null),
  };
}

/**
 * Strips a remark about the value 0, such as "(0: no limit)", from a setting's label, so that the label fits into a
 * sentence.
 */
export function withoutRemark(name: string): string {
  return name.replace(/\s*[(（][^()（）]*0(?:[:：]| 为)[^()（）]*[)）]/, '');
}

/** Formats a setting's value for display. A string is translated if there is a key `setting.<name>.<value>`. */
export function settingValueText(process: string, name: string, value: Json): string {
  if (typeof value === 'boolean') return translate(value ? 'setting.on' : 'setting.off');
  if (typeof value === 'string') {
    return translateOr(`setting.${name}.${value}`, value);
  }
  if (typeof value === 'number') {
    return appearanceOf(process)?.times?.includes(name) ? formatDuration(value) : formatNumber(value);
  }
  if (!Array.isArray(value)) return JSON.stringify(value);
  if (value.length === 0) return translate('setting.none');
  return value.map((item: Json) => settingValueText(process, name, item)).join(', ');
}

/** `name = value`, both in words. */
function settingText(process: string, name: string, value: Json): string {
  const words = translateOr(`setting.${process}.${name}`, translateOr(`setting.${name}`, name));
  return `${withoutRemark(words)} = ${settingValueText(process, name, value)}`;
}
