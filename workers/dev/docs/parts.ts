/** docs/parts.md: every setting of every kind of part, with its default. */
import type { Setting, Settings } from '../../core/model/setting.ts';
import type { Json } from '../../core/util/json.ts';
import { rollingRestartSettings } from '../../io/scenarios/short/rolling-restart.ts';
import { writtenValue } from '../../io/scenarios/short/values.ts';
import { autoscalingSettings, kindNames, partKinds } from '../../protocols/systems/parts/kinds.ts';
import { tableOf } from './markdown.ts';

type Texts = { readonly [key: string]: string };

const code = (value: Json): string =>
  `\`${typeof value === 'string' && value !== '' ? value : JSON.stringify(value)}\``;

function describeValues(name: string, setting: Setting): string {
  if (setting.type === 'object') return `a list of \`{ ${Object.keys(setting.fields).join(', ')} }\``;
  if (setting.type === 'variant' || setting.type === 'json' || setting.type === 'trace') return '';
  const { type, choices, list, minimum = type === 'duration' ? 0 : undefined, maximum } = setting;
  const [from, to] = [minimum, maximum].map((bound) => bound !== undefined && code(writtenValue(setting, bound, name)));
  const one =
    choices?.map(code).join(', ') ??
    (from && to ? `${from} to ${to}` : from ? `from ${from}` : type === 'boolean' ? '`true`, `false`' : type);
  return list ? `a list: ${one}` : one;
}

function settingsTable(kind: string, settings: Settings, texts: Texts): string {
  const rows = Object.entries(settings).map(([name, setting]) => [
    code(name),
    code(writtenValue(setting, setting.default, name)),
    texts[`system.setting.${name}`] ?? texts[`setting.${kind}.${name}`] ?? texts[`setting.${name}`] ?? '',
    describeValues(name, setting),
  ]);
  return rows.length === 0 ? 'It has no settings.\n' : tableOf(['setting', 'default', 'is', 'may be'], rows);
}

/** What the table of a kind cannot say. */
const notes: Texts = {
  balancer:
    'If you set `retries` but neither `like` nor `retryAt`, each retry goes to another server: `retryAt` defaults to `other`, and `redispatch` to 1.',
  kafka:
    'The clients differ from Java’s. Opening a connection may take `request.timeout.ms`, where Java’s first attempt gets 10 s. A producer’s buffer has no limit, and sending never blocks for `max.block.ms`.',
  rabbitmq:
    'A client that loses its connection waits for `networkRecoveryInterval`, and then tries all brokers in random order. What it publishes meanwhile is lost, unless `confirms` and `republish` are both on. ' +
    'The client waits 10 s for a broker that does not answer; the real Java client waits 60 s for TCP to connect, and 5 s for the broker’s first answer.',
};

export function partsPage(texts: Texts): string {
  const kinds = kindNames.map((kind) => {
    const { settings, arrows, hasSteps } = partKinds[kind];
    const keys = [...Object.keys(arrows), ...(hasSteps ? ['endpoints', 'steps'] : []), 'region'];
    const note = notes[kind] ? `${notes[kind]}\n\n` : '';
    return `## ${kind}\n\n${note}Keys besides the settings: ${keys.map(code).join(', ')}.\n\n${settingsTable(kind, settings, texts)}`;
  });
  return [
    '# Settings of parts\n',
    'This page lists the settings of each kind of part, with their defaults. [Systems of parts](systems.md) says what they do. For a time or a limit, 0 mostly means none. Setting `like` to a real program brings [that program’s defaults](systems.md#the-parts).\n',
    ...kinds,
    `## count with an autoscaler\n\n${settingsTable('', autoscalingSettings, texts)}`,
    `## rolling-restart\n\n${settingsTable('', rollingRestartSettings, texts)}`,
  ].join('\n');
}
