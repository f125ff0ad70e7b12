/** An algorithm that is written with the public interface, with every default that makes it a protocol like the others. */
import type { AnyProtocolView } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { View } from '../../../core/model/presentation/view.ts';
import type { ProtocolEntry } from '../../../core/model/protocol.ts';
import type { Json } from '../../../core/util/json.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';
import { changesTo, fieldsOf, textOf } from './changes.ts';
import { invariantsOf, metricsOf } from './checks.ts';
import { protocolOf } from './handlers.ts';
import { roleNames } from './interface.ts';
import type { Program } from './program.ts';
import { ownAppearance } from './view.ts';

/** The family of all such algorithms. */
export const ALGORITHMS = 'algorithm';
const FIELDS_MAX = 40;

/** A label that fails shows its error; a picture must not stop a run. */
function shown(program: Program, what: 'label' | 'role', state: Json): Json {
  if (!program.has.has(what)) return null;
  const result = program.runner.show(what, state);
  return 'value' in result ? result.value : program.errorOf(result.mistake, what).message;
}

function viewOf(program: Program, state: Json): View {
  const label = shown(program, 'label', state);
  const said = shown(program, 'role', state);
  const role = roleNames.find((name) => name === said);
  return {
    glyph: 'disc',
    ...(role && { role: `own-${role}` }),
    ...(label !== null && label !== '' && { says: { key: 'own.label', args: { text: textOf(label) } } }),
    numbers: {},
  };
}

function statePanel(state: Json): Panel {
  const changes = changesTo(state);
  const fields = fieldsOf(state)
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => {
      const change = changes.find(({ field }) => field === name);
      return {
        name: { key: 'own.label', args: { text: name } },
        value: textOf(value),
        ...(change && { changedFrom: change.was }),
      };
    });
  return { kind: 'fields', id: 'state', title: { key: 'own.panel.state' }, fields };
}

/** What the page asks of every protocol's texts. The author's words lose the characters that mark up a text. */
function textsIn(language: 'en' | 'zh', program: Program): { readonly [key: string]: string } {
  const { name, texts, invariants, eventually, metrics, settings, bugs } = program;
  const plain = (words: string): string =>
    words.replace(/[<>{}]/g, (mark) => ({ '<': '＜', '>': '＞', '{': '(' })[mark] ?? ')');
  const titleOf = (key: string): string => plain(texts.get(key)?.[language] ?? key);
  return Object.fromEntries([
    ...[...invariants, ...eventually].flatMap((key) => [
      [`invariant.${key}`, titleOf(key)],
      [
        `invariant.${key}.broken`,
        language === 'en' ? `“${titleOf(key)}” does not hold. {reason}` : `“${titleOf(key)}”不成立。{reason}`,
      ],
    ]),
    ...metrics.map((key) => [`metric.${key}`, titleOf(key)]),
    ...Object.keys(settings).map((key) => [`setting.${name}.${key}`, titleOf(key)]),
    ...[...bugs].map(([key, rule]) => [`rule.${key}`, plain(rule[language])]),
  ]);
}

export function entryOf(program: Program): ProtocolEntry {
  const { name, settings, bugs, metrics } = program;
  const view: AnyProtocolView = {
    ...ownAppearance,
    spelling: name,
    project: (state) => viewOf(program, state),
    panels: (state) => [statePanel(state)],
  };
  return {
    protocol: protocolOf(program),
    view,
    settings,
    invariants: invariantsOf(program),
    metrics: metricsOf(program),
    keyMetric: metrics[0] ?? 'algorithmMessages',
    bugs: [...bugs].map(([bug, { en }]) => ({ name: bug, rule: en })),
    ...(program.overTcp && { lowerLayers: (_config, nodes) => [overTcp(nodes, name)] }),
    texts: { en: textsIn('en', program), zh: textsIn('zh', program) },
    limit: { nodes: 200 },
    family: ALGORITHMS,
  };
}
