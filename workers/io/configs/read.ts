/** The configuration file of a real system as a scenario in the short form. */
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import { parseYaml } from '../scenarios/short/yaml.ts';
import { parseJson } from '../text/json-text.ts';
import { importCompose } from './compose.ts';
import type { ConfigFormat } from './detect.ts';
import { importHaproxy } from './haproxy.ts';
import type { Imported } from './imported.ts';
import { importKafka } from './kafka.ts';
import { importNginx } from './nginx.ts';
import { importRabbitmq } from './rabbitmq.ts';

const objectOf = (value: Json): JsonObject => (isObject(value) ? value : {});

/** Compose has tags of its own for merging files. They say nothing about one file. */
const withoutTags = (text: string): string =>
  text.replace(/(?<=\s)!(reset|override)\b/g, (tag) => ' '.repeat(tag.length));

const formats: { readonly [format in ConfigFormat]: readonly [system: string, read: (text: string) => Imported] } = {
  rabbitmq: ['RabbitMQ', (text) => importRabbitmq(objectOf(parseJson(text)))],
  kafka: ['Kafka', importKafka],
  nginx: ['nginx', importNginx],
  haproxy: ['HAProxy', importHaproxy],
  compose: ['Compose', (text) => importCompose(objectOf(parseYaml(withoutTags(text)).value))],
};

const LEFT_OUT_MAX = 100;
const NAME_LENGTH_MAX = 100;

/** @throws InputError */
export function readConfig(format: ConfigFormat, text: string, fileName: string, registry: Registry): Scenario {
  const [system, read] = formats[format];
  const { document, leftOut } = read(text);
  const names = [...new Set(leftOut.map((name) => name.slice(0, NAME_LENGTH_MAX)))];
  const more = names.length > LEFT_OUT_MAX ? [`… +${names.length - LEFT_OUT_MAX}`] : [];
  const imported = { from: system, leftOut: [...names.slice(0, LEFT_OUT_MAX), ...more] };
  return expandShort({ title: `${system}: ${fileName.replace(/^.*[/\\]/, '')}`, ...document, imported }, registry)
    .scenario;
}
