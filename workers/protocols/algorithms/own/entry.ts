/** Turns an algorithm that is written with the public interface into a full protocol entry, by filling in defaults. */
import { packetHeadline } from '../../../core/model/headline.ts';
import type { AnyPresenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { ProtocolEntry } from '../../../core/model/protocol.ts';
import type { Json } from '../../../core/util/json.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';
import { hasServedClients } from '../../shared/layers/served-store.ts';
import { changesTo, fieldsOf, textOf } from './changes.ts';
import { invariantsOf, metricsOf } from './checks.ts';
import { drawState } from './drawing.ts';
import { protocolOf } from './handlers.ts';
import type { Program } from './program.ts';
import { stepsOf } from './steps.ts';
import { ownAppearance } from './appearance.ts';
import { ownResult } from './result.ts';

/** The family of all such algorithms. */
export const ALGORITHMS = 'algorithm';
const FIELDS_MAX = 40;

function statePanel(state: Json): Panel {
  const changes = changesTo(state);
  const fields = fieldsOf(state)
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => {
      const change = changes.find(({ field }) => field === name);
      return {
        name: { key: 'own.label', args: { text: name } },
        value: change?.now ?? textOf(value),
        ...(change && { changedFrom: change.was }),
      };
    });
  return fieldsPanel('state', 'own.panel.state', fields);
}

/** The texts that the page requires of every protocol. Markup characters are removed from the author's words. */
function textsIn(language: 'en' | 'zh', program: Program): { readonly [key: string]: string } {
  const { name, texts, invariants, eventually, sometimes, metrics, settings, bugs, roles } = program;
  const plain = (words: string): string =>
    words.replace(/[<>{}]/g, (mark) => ({ '<': '＜', '>': '＞', '{': '(' })[mark] ?? ')');
  const titleOf = (key: string): string => plain(texts.get(key)?.[language] ?? key);
  const sayBroken = (key: string): string => {
    if (texts.has(`${key}.violated`)) return `${titleOf(`${key}.violated`)}${language === 'en' ? '. ' : '。'}`;
    return language === 'en' ? `“${titleOf(key)}” does not hold. ` : `“${titleOf(key)}”不成立。`;
  };
  return Object.fromEntries([
    ...[...invariants, ...eventually, ...sometimes].flatMap((key) => [
      [`invariant.${key}`, titleOf(key)],
      ...(texts.has(`${key}.violated`) ? [[`invariant.${key}.violated`, titleOf(`${key}.violated`)]] : []),
      [`invariant.${key}.broken`, `${sayBroken(key)}{reason}`],
    ]),
    ...[...texts.keys()].map((key) => [`word.${key}`, titleOf(key)]),
    ...[...roles.keys()].map((key) => [`role.own-${key}`, titleOf(key)]),
    // A text with placeholders is the caption of a note with the same name, not the metric's label.
    ...metrics.map((key) => [`metric.${key}`, texts.get(key)?.[language].includes('{') ? key : titleOf(key)]),
    ...Object.keys(settings).map((key) => [`setting.${name}.${key}`, titleOf(key)]),
    ...[...bugs].map(([key, rule]) => [`rule.${key}`, plain(rule[language])]),
  ]);
}

export function entryOf(program: Program): ProtocolEntry {
  const { name, settings, bugs, metrics } = program;
  const presenter: AnyPresenter = {
    ...ownAppearance,
    spelling: name,
    roles: {
      ...ownAppearance.roles,
      ...Object.fromEntries([...program.roles].map(([role, hue]) => [`own-${role}`, { look: 'solid', hue }])),
    },
    project: (state) => drawState(program, state),
    panels: (state) => [statePanel(state)],
  };
  return {
    protocol: protocolOf(program),
    presenter,
    settings,
    invariants: invariantsOf(program),
    metrics: metricsOf(program),
    // If the scenario has clients, the live metrics measure those instead.
    headline: { ...packetHeadline(name), concerns: (scenario) => !hasServedClients(scenario) },
    ...(program.has.has('request') && { takesAnyRequest: true }),
    keyMetric: metrics[0] ?? 'algorithmMessages',
    resultMetrics: () => metrics.slice(0, 1),
    result: ownResult,
    bugs: [...bugs].map(([bug, { en }]) => ({ name: bug, rule: en })),
    ...(program.overTcp && { lowerLayers: (_config, nodes) => [overTcp(nodes, name)] }),
    texts: { en: textsIn('en', program), zh: textsIn('zh', program) },
    steps: stepsOf(program),
    limit: { nodes: 200 },
    family: ALGORITHMS,
  };
}
