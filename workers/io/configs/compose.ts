/** A Compose file (compose-spec.io): its services become parts, and `depends_on` says who calls whom. */
import type { Json, JsonObject } from '../../core/util/json.ts';
import { parseYaml } from '../scenarios/short/yaml.ts';
import { fieldsOf, findHosts, importContainers, ROLE_LABEL, type Container } from './containers.ts';
import { wholeNumberOf, type Imported } from './imported.ts';

const READ_KEYS = ['image', 'build', 'depends_on', 'links', 'ports', 'scale', 'container_name'];

const textsOf = (value: Json | undefined): readonly string[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === 'string') : Object.keys(fieldsOf(value));

/** `${REPLICAS:-3}` is 3: the environment is not known. */
const withDefaults = (text: string): string => text.replace(/\$\{\w+:?-([^}]*)\}/g, '$1');

/** Compose has tags of its own for merging files. They say nothing about one file. */
const withoutTags = (text: string): string =>
  text.replace(/(?<=\s)!(reset|override)\b/g, (tag) => ' '.repeat(tag.length));

/** Variables and labels are a mapping, or a list of `NAME=VALUE`. */
function listPairs(written: Json | undefined): readonly (readonly [name: string, value: string])[] {
  const pairs = Array.isArray(written)
    ? textsOf(written).map((pair) => [pair.split('=')[0]!, pair.replace(/^[^=]*=?/, '')] as const)
    : Object.entries(fieldsOf(written));
  return pairs.flatMap(([name, value]) => (typeof value === 'string' ? [[name, withDefaults(value)] as const] : []));
}

function readContainer(name: string, fields: JsonObject, listed: JsonObject): Container {
  const { image, deploy, scale, labels, profiles, links, environment } = fields;
  const replicas = fieldsOf(deploy)['replicas'] ?? scale ?? 1;
  // A service with `profiles` runs only when one of them is asked for (compose-spec, "Profiles").
  const usualRole = textsOf(profiles).length > 0 ? 'none' : undefined;
  const hosts = listPairs(environment).flatMap(([variable, value]) => findHosts(variable, value));
  return {
    name,
    place: `services.${name}`,
    image: typeof image === 'string' ? withDefaults(image).replace(/^\$\{(\w+)_IMAGE\}$/, '$1') : undefined,
    role: new Map(listPairs(labels)).get(ROLE_LABEL) ?? usualRole,
    replicas: typeof replicas === 'object' ? null : wholeNumberOf(withDefaults(String(replicas))),
    isPublic: 'ports' in fields,
    dependsOn: [...textsOf(fields['depends_on']), ...textsOf(links).map((link) => link.split(':')[0]!)],
    addresses: hosts.filter((host) => Object.hasOwn(listed, host)),
  };
}

export function importCompose(text: string): Imported {
  const file = fieldsOf(parseYaml(withoutTags(text)).value);
  const listed = fieldsOf(file['services']);
  const imported = importContainers(
    Object.entries(listed).map(([name, fields]) => readContainer(name, fieldsOf(fields), listed)),
  );
  const running = Object.keys(listed).filter((name) => !imported.leftOut.includes(`services.${name}`));
  const keys = running.flatMap((name) => {
    const { deploy, ...fields } = fieldsOf(listed[name]);
    const ofDeploy = Object.keys(fieldsOf(deploy)).filter((key) => key !== 'replicas');
    return [
      ...Object.keys(fields).filter((key) => !READ_KEYS.includes(key)),
      ...ofDeploy.map((key) => `deploy.${key}`),
    ];
  });
  const sections = Object.keys(file).filter((key) => !/^(services|version|name|x-.*)$/.test(key));
  // A variable that is indented too little becomes a key.
  const others = [...keys, ...sections].map((key) => (/^[a-z][a-z_.]*$/.test(key) ? key : '…'));
  return { ...imported, leftOut: [...imported.leftOut, ...others] };
}
