/** Projects of Compose that use `include`, `extends`, an override, profiles and variables together. */
import type { Random } from '../suite.ts';

/** The texts of a project's files by their paths, and those that are given with `-f`. */
export type Case = { readonly files: { readonly [path: string]: string }; readonly given: readonly string[] };

const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;
const some = <Item>(random: Random, items: readonly Item[]): readonly Item[] => items.filter(() => random(2) === 0);

/** `EMPTY` is set without a value, if at all, and `UNSET` never. Every variable has a default, since no shell gives one. */
function writeValue(random: Random, values: readonly string[], name: string, depth = 2): string {
  if (depth === 0 || random(2) === 0) return pick(random, values);
  const other = writeValue(random, values, name, depth - 1);
  return pick(random, [`\${${name}:-${other}}`, `\${${name}-${other}}`, `\${EMPTY:-${other}}`, `\${UNSET:-${other}}`]);
}

const HOSTS = ['db', 'kv', 'redis://kv:6379'];

function writeVariables(random: Random): string {
  const texts = [writeValue(random, HOSTS, 'HOST'), '${HOST:+on}', '${EMPTY+on}', '${EMPTY:+on}', '$${HOST}'];
  const pairs = some(random, ['A', 'B', 'C']).map((name) => [name, pick(random, texts)]);
  return JSON.stringify(random(2) === 0 ? pairs.map((pair) => pair.join('=')) : Object.fromEntries(pairs));
}

/** @param needs the services that it may depend on */
function writeService(random: Random, name: string, fixed: readonly string[], needs: readonly string[] = []): string {
  const tagged = (value: string): string =>
    pick(random, [value, value, value, value, `!override ${value}`, '!reset null']);
  const needed = some(random, needs);
  const conditions = Object.fromEntries(needed.map((other) => [other, { condition: 'service_healthy' }]));
  const fields = some(random, [
    `deploy: { replicas: '${writeValue(random, ['2', '3', '4'], 'COUNT')}' }`,
    `environment: ${tagged(writeVariables(random))}`,
    `ports: ${tagged(JSON.stringify(some(random, ['80:80', '443:443', '9090:90'])))}`,
    `command: ${tagged(pick(random, ['serve', '[serve, fast]', '[work]']))}`,
    `restart: ${pick(random, ['always', "'no'"])}`,
    `depends_on: ${tagged(JSON.stringify(random(2) === 0 ? needed : conditions))}`,
    ...(random(3) === 0 ? ['env_file: service.env'] : []),
  ]);
  return `  ${name}:\n${[...fixed, ...fields, 'init: true'].map((field) => `    ${field}\n`).join('')}`;
}

function writeEnvFile(random: Random, more: readonly string[] = []): string {
  const host = pick(random, ['HOST=kv # the cache', 'HOST="db"', "export HOST='db'", 'HOST=${UNSET:-kv}']);
  return some(random, [`COUNT=${5 + random(4)}`, host, 'EMPTY=', 'IMAGE=mysql', ...more]).join('\n');
}

export function generate(random: Random): Case {
  const image = (...names: readonly string[]): string => `image: '${writeValue(random, names, 'IMAGE')}'`;
  const profiles = () => some(random, [`profiles: ${pick(random, ['[debug]', "['']", '[debug, extra]', '[]'])}`]);
  const origin = (...own: readonly string[]): string =>
    pick(random, [image('shop'), 'extends: { file: shared/common.yaml, service: base }', ...own]);
  const include = pick(random, [
    'stores/compose.yaml',
    '{ path: [stores/compose.yaml, stores/more.yaml] }',
    '{ path: ./stores/compose.yaml, env_file: other.env }',
    '{ path: stores/compose.yaml, project_directory: . }',
  ]);
  const stores = ['db', 'kv'];
  const services = (...texts: readonly string[]): string => `services:\n${texts.join('')}`;
  const own = services(
    writeService(random, 'api', [origin()], stores),
    writeService(random, 'web', [origin('extends: api', 'extends: { service: api }'), ...profiles()], stores),
    writeService(random, 'admin', [origin('extends: web'), ...profiles()], stores),
  );
  const files = {
    'compose.yaml': `include: [${include}]\n${own}`,
    'override.yaml': services(
      writeService(random, pick(random, ['api', 'db']), some(random, [image('other')])),
      random(6) === 0 ? '  admin: !reset null\n' : writeService(random, 'web', profiles(), stores),
    ),
    'stores/compose.yaml': services(
      writeService(random, 'db', [image('postgres')]),
      writeService(random, 'kv', [image('redis')]),
    ),
    'stores/more.yaml': services(writeService(random, 'kv', [])),
    'shared/common.yaml': services(
      writeService(random, 'root', [image('shop')]),
      writeService(random, 'base', [pick(random, ['extends: root', image('base')])]),
    ),
    '.env': writeEnvFile(random, ['COMPOSE_PROFILES=debug']),
    'stores/.env': writeEnvFile(random),
    'other.env': writeEnvFile(random),
    ...Object.fromEntries(
      ['', 'stores/', 'shared/'].map((folder) => [`${folder}service.env`, `A=${folder}a\nD=${folder}d`]),
    ),
  };
  return { files, given: ['compose.yaml', ...some(random, ['override.yaml'])] };
}
